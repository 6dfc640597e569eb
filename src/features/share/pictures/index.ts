/** The page loads this module when the user exports the first picture. */
export { loadPrintedPanel } from '../../../ui/band/crash-points/printed-panel';
export { animate } from './animation';
export { openEasel } from './easel';
export { figureOf } from './figure';
export { figureFile } from './figure-file';
export { fontText } from './font-text';
export { rasterOf } from './raster';
export { ruleHandout } from './rule-handout';
export { stagePainter } from './stage-svg';
