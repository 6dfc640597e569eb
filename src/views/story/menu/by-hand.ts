/** What loads after the first picture: everything that the user can do to a run on the stage, the key of the blocks and the summary. */
// Notices answer an act.
import '../talk/notice-line.css';

export { KeyList, MarksKey } from '../talk/marks-key';
export { Summary } from '../talk/summary';
export { DecidedMarks } from '../time/decided-marks';
export { LaneWords } from '../time/lane-words';
export { NewBars } from '../time/new-bars';
export { ChapterList } from './chapter-list';
export { SkyHand } from './sky-hand';
export { VerbBar } from './verb-bar';
