import type { FormField, SetupForm } from '../../../../engine/contract/setup-form';
import { numberField, rulesGroup, settingFields } from '../../../shared/form';
import { board } from '../../../zookeeper/explain/dialect/board';
import { form as ensemble, settingWords } from '../../../zookeeper/explain/dialect/form';
import { settings } from '../../../zookeeper/explain/dialect/setup-reader';
import { service } from '../../model/protocol';
import { toolOf } from '../search-hints';
import { featureSettings, mostClients, numbersFor } from './setup-reader';

const clients = numberField(
  ['clients'],
  { label: 'zookeeper.scenario.form.clients', hint: null },
  { from: 0, to: mostClients, initial: 2 },
);

const { minSessionTimeout, maxSessionTimeout, ...others } = numbersFor(settings.tickTime.initial);

const ownFields: readonly FormField[] = [
  // Their defaults follow `tickTime`.
  ...settingFields({ minSessionTimeout, maxSessionTimeout }, settingWords).map((field) => ({ ...field, initial: '' })),
  ...settingFields({ ...others, ...featureSettings }, settingWords),
];

const suitsClients = ({ path }: FormField): boolean => !path.includes('variant');

/** The form of the ensemble, with clients and their settings. */
export const form: SetupForm = {
  board,
  tool: toolOf('zoo-cfg'),
  groups: ensemble.groups.map((group, i) => {
    if (i === 0) return { ...group, fields: group.fields.toSpliced(1, 0, clients) };
    if (group.label === 'builder.config')
      return { ...group, fields: [...group.fields.filter(suitsClients), ...ownFields] };
    return group.label === 'builder.rules' ? rulesGroup('zookeeper', service.rules) : group;
  }),
  title: ({ servers, clients: count }) => ({
    id: 'zookeeper.scenario.form.titleWithClients',
    values: { servers: Number(servers), clients: Number(count) },
  }),
};
