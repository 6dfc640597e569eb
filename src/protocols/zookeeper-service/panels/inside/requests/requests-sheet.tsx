import type { Sheet } from '../../../../../ui/panels/sheet';
import {
  RequestsDrawing,
  requestsSheet as withoutClients,
} from '../../../../zookeeper/panels/inside/requests/requests-sheet';
import type { Service } from '../../../model/state';
import { ensembleMoment } from '../on-servers';
import { serviceClients } from './service-clients';

export const requestsSheet: Sheet<Service> = {
  ...withoutClients,
  Drawing: (props) => <RequestsDrawing {...props} {...ensembleMoment(props)} clients={serviceClients(props)} />,
};
