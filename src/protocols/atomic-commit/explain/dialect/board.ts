import type { CardField, StartBoard } from '../../../../engine/contract/start-board';
import { boardOf, namesOf } from '../../../shared/board';
import type { AtomicCommit, CommitConfig } from '../../model/state';
import { maxParticipants } from './setup-reader';

const vote: CardField = {
  kind: 'choice',
  key: 'vote',
  label: 'atomic-commit.board.vote',
  choices: { '': 'atomic-commit.board.yes', no: 'atomic-commit.board.no' },
};

/** Timeout-only 3PC executes after the vote, so a participant that fails would still vote Yes. */
const noOf = (name: string, { variant }: CommitConfig): string => `${name} ${variant === 'book' ? 'refuse' : 'fail'}`;

export const board: StartBoard = boardOf<AtomicCommit>({
  hint: 'atomic-commit.board.hint',
  groups: (setup) => [
    {
      key: 'participants',
      label: 'atomic-commit.board.participant',
      least: 1,
      most: maxParticipants,
      names: namesOf(setup, ({ kind }) => kind === 'participant'),
      fields: [vote],
      hasLog: false,
      listKey: 'accounts',
    },
  ],
  textsOf({ name }, { config }, lines) {
    const transfer = lines.findIndex((line) => /^\S+ transfer\b/.test(line));
    const before = transfer === -1 ? lines : lines.slice(0, transfer);
    return { vote: before.includes(noOf(name, config)) ? 'no' : '' };
  },
  write(cards, { config }) {
    const against = cards.filter(({ texts, isStopped }) => texts.vote === 'no' && !isStopped);
    // A participant takes requests only after it has started.
    return { lines: against.length === 0 ? [] : ['run settled', ...against.map(({ name }) => noOf(name, config))] };
  },
});
