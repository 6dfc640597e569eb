import type { SetupForm } from '../../../../engine/contract/setup-form';
import { chanceGroup, configGroup, numberField, rulesGroup, settingFields, startField } from '../../../shared/form';
import { rules } from '../../model/rules';
import { board } from './board';
import { defaults, most, settings } from './setup-reader';

const number = (key: 'servers' | 'learners' | 'spares', from: number) =>
  numberField([key], { label: `raft.form.${key}`, hint: null }, { from, to: most[key], initial: defaults[key] });

export const form: SetupForm = {
  board,
  groups: [
    {
      ...{ label: 'raft.form.cluster', hint: null, isFolded: false },
      fields: [number('servers', 1), number('learners', 0), number('spares', 0), startField],
    },
    chanceGroup(defaults),
    configGroup(
      settingFields(
        settings,
        (key) => ({ label: `raft.form.${key}`, hint: null }),
        (key, word) => `raft.form.${key}.${word}`,
      ),
    ),
    rulesGroup('raft', rules),
  ],
  title: ({ servers = '' }) => ({ id: 'raft.form.title', values: { servers: Number(servers) } }),
};
