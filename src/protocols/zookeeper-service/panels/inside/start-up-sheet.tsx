import type { Sheet } from '../../../../ui/panels/sheet';
import {
  startUpSheet as ensembleSheet,
  StartUpDrawing,
} from '../../../zookeeper/panels/inside/start-up/start-up-sheet';
import type { Service } from '../../model/state';
import { isStandalone } from '../../model/tree/members';
import { ensembleMoment } from './on-servers';

/** Only the service has standalone servers. */
export const startUpSheet: Sheet<Service> = {
  ...ensembleSheet,
  Drawing: (props) => (
    <StartUpDrawing {...props} {...ensembleMoment(props)} isStandalone={isStandalone(props.world.setup.config)} />
  ),
};
