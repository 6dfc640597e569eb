import type { SetupForm } from '../../../../engine/contract/setup-form';
import { chanceGroup, choiceField, configGroup, numberField, rulesGroup, startField } from '../../../shared/form';
import { rules } from '../../model/rules';
import { board } from './board';
import { backOffs, defaults, most, readPaths } from './setup-reader';

const number = (key: 'servers' | 'learners' | 'spares', from: number) =>
  numberField([key], { label: `raft.form.${key}`, hint: null }, { from, to: most[key], initial: defaults[key] });
const choice = (key: string, words: readonly string[]) => {
  const [first = '', ...others] = words.map((word) => ({ word, label: `raft.form.${key}.${word}` }));
  return choiceField(['config', key], { label: `raft.form.${key}`, hint: null }, [
    first as never,
    ...(others as never[]),
  ]);
};

export const form: SetupForm = {
  board,
  groups: [
    {
      ...{ label: 'raft.form.cluster', hint: null, isFolded: false },
      fields: [number('servers', 1), number('learners', 0), number('spares', 0), startField],
    },
    chanceGroup(defaults),
    configGroup([
      choice('backOff', backOffs),
      numberField(
        ['config', 'batch'],
        { label: 'raft.form.batch', hint: null },
        { from: 1, to: 1000, initial: defaults.batch },
      ),
      choice('preVote', ['off', 'on']),
      choice('checkQuorum', ['off', 'on']),
      choice('reads', readPaths),
      choice('catchUp', ['on', 'off']),
      numberField(
        ['config', 'snapshotAfter'],
        { label: 'raft.form.snapshotAfter', hint: null },
        {
          ...{ from: 0, to: 1000, initial: 0 },
        },
      ),
      numberField(
        ['config', 'sessions'],
        { label: 'raft.form.sessions', hint: null },
        { from: 1, to: 1000, initial: defaults.sessions },
      ),
    ]),
    rulesGroup('raft', rules),
  ],
  title: ({ servers = '' }) => ({ id: 'raft.form.title', values: { servers: Number(servers) } }),
};
