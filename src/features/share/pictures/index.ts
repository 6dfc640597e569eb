/** The page loads this module when the user exports the first picture. */
export { headingOf } from '../../../state/player/story/own-acts';
export { animate } from './animation';
export { chapterDiagrams } from './chapter-diagrams';
export { openEasel } from './easel';
export { figureOf } from './figure';
export { figureFile } from './figure-file';
export { handout } from './handout';
export { onPaper, otherBranches, runBeside, sequelsOf, typedLink } from './handout-texts';
export { rasterOf } from './raster';
export { ruleHandout } from './rule-handout';
export { stagePainter } from './stage-svg';
export { gathered } from './work';
