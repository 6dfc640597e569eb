/**
 * The modules that load after the stage. They are in one file, because small files compress badly and load one after the
 * other.
 */
import './late-controls.css';
import './cover.css';

export { groupsOf } from '../player/scenario-groups';

export { BranchesDialog } from '../views/branches/branches-dialog';
export { Builder } from '../views/builder/builder';
export { EventList } from '../views/events/event-list';
export { ExportDialog } from '../views/export/export-dialog';
export { KeysSheet } from '../views/keys-sheet/keys-sheet';
export { BesideDialog } from '../views/lock-step/beside-dialog';
export { PairPage } from '../views/lock-step/pair-page';
export { ShareDialog } from '../views/share/share-dialog';
export { StopsDialog } from '../views/stops/stops-dialog';
export { PartitionDialog } from '../views/story/menu/partition-dialog';
export { startOffline } from './offline/start';
export { PageBars } from './page-bars';
export { loadOffers, loadOverviews } from './protocol-parts';
export { ProtocolAnswer, ProtocolFind, ProtocolInspector, ProtocolPresenter, ProtocolWhy } from './protocol-views';
export { Workbench } from './workbench';
