import { algorithmOf, type Value } from '../../../engine/contract/algorithm';
import { nameIn, type Setup } from '../../../engine/kernel/world';
import type { TextFiles, Texts } from '../../package';
import { effectsOf, namesOf, none } from '../../shared/algorithm';
import type { ClaimKind } from '../explain/story/kinds';
import type { LocalState, Vote } from '../model/messages';
import type { AtomicCommit, CommitSnapshot } from '../model/state';
import { cardVariables, transactionName } from './card-variables';
import { coordinator } from './coordinator';
import { participant } from './participant';
import { type CommitHandler, catalogue, doing, ownChoice, say } from './reading';

export const texts = (): TextFiles => import.meta.glob<Texts>('./words/*.json', { import: 'default' });
export const catalogueOf = (): string => catalogue;

/** Skeen's letters for the states. */
const letters: Readonly<Record<LocalState, string>> = {
  initial: 'q',
  uncertain: 'w',
  precommitted: 'p',
  committed: 'c',
  aborted: 'a',
};

/** `log` has the last two records of the present transaction. */
function variables(
  { value: state, context }: CommitSnapshot,
  setup: Setup<AtomicCommit>,
): Readonly<Record<string, Value>> {
  const records = context.stable.log.filter(({ tx }) => tx === context.tx).map(({ type }) => type);
  const log = (records.length > 2 ? ['…', ...records.slice(-2)] : records).join(' ') || none;
  if (context.type === 'coordinator') {
    const voted = (vote: Vote): Value =>
      namesOf(
        setup,
        context.config.participants.filter((id) => context.votes[id] === vote),
      );
    return {
      tx: transactionName(context.tx),
      Yes: voted('YES'),
      No: voted('NO'),
      decision: context.decision ?? none,
      acks: namesOf(setup, context.acks),
      log,
    };
  }
  const all = { state, balance: context.balance, lock: transactionName(context.lock), log };
  if (context.config.variant !== 'skeen') return all;
  const backup = namesOf(setup, context.termination?.backup ?? null);
  const states = Object.entries(context.termination?.states ?? {}).map(
    ([id, each]) => `${nameIn({ setup }, Number(id))}: ${letters[each]}`,
  );
  return states.length === 0 ? { ...all, backup } : { ...all, backup, states: states.join(', ') };
}

const everyProcess: readonly CommitHandler[] = [
  {
    id: 'outbox',
    group: 'group.all',
    on: ['send'],
    source: ownChoice,
    lines: [
      {
        id: 'outbox.send',
        ran(step) {
          const [sent] = effectsOf(step, 'send');
          return {
            value: sent === undefined ? say('value.waitsForDisk') : `${sent.message.type} → ${nameIn(step, sent.to)}`,
          };
        },
      },
    ],
  },
  // If a handler has waited for the write, that handler goes on instead.
  {
    id: 'saved',
    group: 'group.all',
    on: ['synced'],
    source: ownChoice,
    when: (step) => step.moves().length === 1,
    lines: [{ id: 'saved.note', uses: ['log'], ran: doing('noteDurable') }],
  },
];

const asking = ['doubt.ask', 'doubt.askAll', 'elect.restarted'];
const linesOfClaims = {
  commit: ['votes.commit', 'votes.precommit', 'acked.all', 'acked.commit'],
  abort: ['votes.no', 'votes.missing', 'acked.abort', 'start.undecided'],
  spreads: ['backup.rule4'],
  'leads.commit': ['backup.rule2', 'spread.commit'],
  'leads.abort': ['backup.rule1', 'backup.rule3', 'backup.hasty'],
  'timer.commit': ['doubt.commit'],
  'timer.abort': ['doubt.ready'],
  guess: ['doubt.guess'],
  last: ['last.decide'],
  ownLog: ['elect.alone'],
  blocked: asking,
  'blocked.vain': asking,
  awaitsLast: asking,
} satisfies Partial<Record<ClaimKind, readonly string[]>>;

/** The variant in the setup chooses the lines. */
const family = algorithmOf<AtomicCommit>({
  catalogue,
  variables,
  cardVariables,
  linesOfClaims,
  handlers: [...coordinator, ...participant, ...everyProcess],
});

export const algorithms = { 'two-phase-commit': family, 'three-phase-commit': family };
