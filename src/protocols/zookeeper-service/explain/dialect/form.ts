import type { FormField, SetupForm } from '../../../../engine/contract/setup-form';
import { choiceField, numberField, rulesGroup } from '../../../shared/form';
import { board } from '../../../zookeeper/explain/dialect/board';
import { form as ensemble } from '../../../zookeeper/explain/dialect/form';
import { service } from '../../model/protocol';
import { defaultFeatures } from '../../model/state';
import { toolOf } from '../search-hints';
import { mostClients } from './setup-reader';

const clients = numberField(
  ['clients'],
  { label: 'zookeeper.scenario.form.clients', hint: null },
  { from: 0, to: mostClients, initial: 2 },
);

const features = Object.entries(defaultFeatures).map(([key, isOn]): FormField => {
  const [on, off] = [
    { word: 'on', label: null },
    { word: 'off', label: null },
  ];
  return choiceField(
    ['config', key],
    { label: null, hint: `zookeeper.scenario.form.config.${key}` },
    isOn ? [on, off] : [off, on],
  );
});

const suitsClients = ({ path }: FormField): boolean => !path.includes('variant');

/** The form of the ensemble, with clients and their settings. */
export const form: SetupForm = {
  board,
  tool: toolOf('zoo-cfg'),
  groups: ensemble.groups.map((group, i) => {
    if (i === 0) return { ...group, fields: group.fields.toSpliced(1, 0, clients) };
    if (group.label === 'builder.config')
      return { ...group, fields: [...group.fields.filter(suitsClients), ...features] };
    return group.label === 'builder.rules' ? rulesGroup('zookeeper', service.rules) : group;
  }),
  title: ({ servers, clients: count }) => ({
    id: 'zookeeper.scenario.form.titleWithClients',
    values: { servers: Number(servers), clients: Number(count) },
  }),
};
