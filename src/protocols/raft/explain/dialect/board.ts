import type { CardField, CardGroup, StartBoard } from '../../../../engine/contract/start-board';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { boardOf, highestOf } from '../../../shared/board';
import { lastPosition } from '../../model/log';
import type { Raft } from '../../model/state';
import { maxLog, maxTerm, most, settings } from './setup-reader';
import { notation } from './typed-logs';

const fields: readonly CardField[] = [
  { kind: 'number', key: 'term', label: 'raft.board.term' },
  { kind: 'process', key: 'votedFor', label: 'raft.board.votedFor' },
];

const group = (key: keyof typeof most, names: readonly string[]): CardGroup => ({
  key,
  label: `raft.board.${key}`,
  least: key === 'servers' ? 1 : 0,
  most: most[key],
  names,
  fields,
  hasLog: true,
});

export const board: StartBoard = boardOf<Raft>({
  hint: 'raft.board.hint',
  log: { key: 'log', label: 'builder.index', example: '1 1 1 4 4', most: maxLog, notation, entriesOf: (rows) => rows },
  nonVoters: 'learners',
  shortcuts: [{ label: 'raft.board.oneEntry', key: 'config.batch', on: '1', off: String(settings.batch.initial) }],
  groups(setup) {
    const { voters, learners } = setup.config.members;
    const names = setup.processes.map(({ name }) => name);
    const members = voters.length + learners.length;
    return [
      group('servers', names.slice(0, voters.length)),
      group('learners', names.slice(voters.length, members)),
      group('spares', names.slice(members)),
    ].filter((each) => each.names.length > 0);
  },
  textsOf({ stable: { term, votedFor, log } }, setup) {
    const disks = setup.processes.map(({ stable }) => stable);
    const isImplied =
      disks.every((disk) => disk.term <= term) && disks.some((disk) => lastPosition(disk.log).term === term);
    return {
      term: isImplied ? '' : String(term),
      votedFor: votedFor === null ? '' : nameIn({ setup }, votedFor),
      log: Array.from(slice(log.entries), (entry) => entry.term).join(' '),
    };
  },
  write(cards) {
    // With only the term of its own last entry, a server could win a term that has had a leader already.
    const term = highestOf(
      cards.flatMap(({ texts, entries }) => [texts.term, ...entries]),
      maxTerm,
    );
    return {
      disks: Object.fromEntries(cards.map(({ name, texts, entries }) => [name, { term, ...texts, log: entries }])),
    };
  },
});
