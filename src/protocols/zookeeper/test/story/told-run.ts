import { isEventful } from '../../../../engine/contract/is-eventful';
import type { Claim } from '../../../../engine/contract/story';
import { createTranslator } from '../../../../engine/i18n/translator';
import { rewind, worldAfter, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Trace } from '../../../../engine/kernel/trace';
import { at, slice, toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, type World } from '../../../../engine/kernel/world';
import { type Speech, silence, speak } from '../../../../engine/story/speech';
import { wrongLabels } from '../../../shared/test/labels';
import { impossibleIn } from '../../../shared/test/what-if';
import { story } from '../../explain/story/story';
import type { ZooKeeper } from '../../model/state';
import { epochOf, noZxid, shortZxid } from '../../model/zxid';
import { firstJoins, lastingJoins } from './joins';
import { firstReasons, lastingReasons } from './reasons';
import { countedBy, firstTruths, lastingTruths, type Truth } from './truths';

/** A run that was told up to its end. */
export interface Told {
  readonly trace: Trace<ZooKeeper>;
  readonly speech: Speech;
  /** The writes that a leader has counted as committed, or a standalone server. */
  readonly committed: ReadonlySet<string>;
  /** Everything that is wrong in the new steps. */
  readonly problems: readonly string[];
}

/** Tells a run as the page does, from the end of an earlier one on. */
export function toldRun(trace: Trace<ZooKeeper>, earlier: Told | null = null): Told {
  const from = earlier?.trace.steps.length ?? 0;
  const problems: string[] = [];
  let speech = earlier?.speech ?? silence;
  const committed = new Set(earlier?.committed ?? writtenAlone(trace));
  // ZooKeeper relies on its disks. After a majority has lost them, a leader can lack a committed write.
  const isWiped = [...slice(trace.interventions)].some(({ act }) => act.type === 'wipe');
  let world = earlier?.trace.head.world ?? worldAt(trace, -1);
  for (const step of slice(trace.steps, from)) {
    const before = world;
    world = worldAfter(trace, world, step);
    if (!isEventful(step, before, story)) continue;
    const { said } = speech;
    speech = speak(speech, story.claims(rewind(trace, step.index, { world, ghost: null })), step.index);
    const next = speech.said;
    const isNew = next !== null && next !== said;
    const found = [
      ...falseAt(world, next, isNew),
      ...(isNew ? [...tooLong(next), ...wrongLabels(trace.setup, next), ...deniedCommits(next, committed)] : []),
      ...(isWiped ? [] : wrongCards(world, hasLostByRule(trace, step.index))),
    ];
    for (const zxid of committedIn(world)) committed.add(zxid);
    if (next !== null) found.push(...impossibleIn(world, next).map((command) => `offers in vain: ${command}`));
    if (isNew && next.chapter?.id === 'zookeeper.story.chapter.firstWrite' && !isFirstWrite(next, before))
      found.push(`not the first write: ${text(next.says, 'en')}`);
    if (isNew && step.occurrence.type !== 'act' && isOver(next)) found.push(`said again: ${text(next.says, 'en')}`);
    problems.push(...found.map((what) => `step ${step.index}: ${what}`));
  }
  return { trace, speech, committed, problems };
}

const writtenAlone = ({ setup }: Trace<ZooKeeper>): readonly string[] =>
  setup.processes.flatMap(({ stable }) =>
    toArray(stable.history).flatMap(({ zxid }) => (epochOf(zxid) === 0 ? shortZxid(zxid) : [])),
  );

export const committedIn = ({ processes }: World<ZooKeeper>): readonly string[] =>
  processes
    .filter(isRunning)
    .flatMap(({ state: { context } }) =>
      context.role?.type === 'leader' && context.role.serves
        ? [...slice(context.stable.history, 0, context.committed)].map(({ zxid }) => shortZxid(zxid))
        : [],
    );

/** These say that a write had not been committed. */
const denials = [
  'because.sync.drop',
  'because.sync.dropped',
  'because.sync.newEpoch',
  'claim.lost',
  'claim.survives',
].map((id) => `zookeeper.story.${id}`);

export const deniedCommits = ({ says, because }: Claim, committed: ReadonlySet<string>): readonly string[] =>
  [says, because ?? []]
    .flat()
    .filter(({ id, values }) => denials.includes(id) && committed.has(String(values.first ?? values.zxid)))
    .map((sentence) => `it was committed: ${text(sentence, 'en')}`);

/** What the user did is news only once. But a request can still wait. */
const isOver = ({ says: { id } }: Claim): boolean => id.startsWith('story.act.') && id !== 'story.act.request';

/** Whether a claim is about the first write of an epoch. A request has no zxid yet, so its leader must not have committed any. */
function isFirstWrite({ says }: Claim, { processes, setup }: World<ZooKeeper>): boolean {
  const counterIn = (zxid: string): number => Number(zxid.split('.')[1]) - setup.config.initialCounter;
  const [newest] = processes
    .flatMap((server) => (isRunning(server) && 'leading' in server.state.value ? [server.state.context] : []))
    .toSorted((a, b) => b.stable.currentEpoch - a.stable.currentEpoch);
  const { zxid } = says.values;
  if (zxid !== undefined)
    return counterIn(String(zxid)) === 1 && String(zxid).startsWith(`${newest?.stable.currentEpoch}.`);
  const committed = newest && at(newest.stable.history, newest.committed - 1);
  return committed === undefined || epochOf(committed.zxid) < (newest?.stable.currentEpoch ?? 0);
}

const lasting = { ...lastingTruths, ...lastingReasons, ...lastingJoins };
const first = { ...firstTruths, ...firstReasons, ...firstJoins };

/** If servers have their own lists of voters, a sentence counts by the list of a leader or a candidate. */
function viewsOf(world: World<ZooKeeper>): readonly World<ZooKeeper>[] {
  const running = world.processes.filter(isRunning);
  if (!running.some(({ disk }) => disk.voters)) return [world];
  const counters = running.filter(({ state }) => state.context.role?.type !== 'learner');
  return (counters.length > 0 ? counters : running).map(({ id }) => countedBy(world, nameIn(world, id)));
}

export function falseAt(
  world: World<ZooKeeper>,
  claim: Claim | null,
  isFirst: boolean,
  alsoFirst: Readonly<Record<string, Truth>> = {},
): readonly string[] {
  if (claim === null) return [];
  const { says, because } = claim;
  const views = viewsOf(world);
  const holds = ({ id, values: own }: Sentence): boolean => {
    // A sentence and its reason can name different servers.
    const values = { ...says.values, ...because?.values, ...own };
    const isTrue = (truths: Readonly<Record<string, Truth>>): boolean =>
      views.some((view) => truths[id]?.(view, values) ?? true);
    return isTrue(lasting) && (!isFirst || (isTrue(first) && isTrue(alsoFirst)));
  };
  return [says, because, ...claim.terms].flatMap((sentence) =>
    sentence === null || holds(sentence) ? [] : [`false: ${text(sentence, 'en')} (${sentence.id})`],
  );
}

/** A rule is off, and the invariants have found a leader without a committed write. Then the cards must show that too. */
const hasLostByRule = ({ setup, violations }: Trace<ZooKeeper>, now: number): boolean =>
  setup.rulesOff.length > 0 &&
  toArray(violations).some(({ invariant, step }) => invariant === 'leader-completeness' && step <= now);

/** Two solid leaders never exist at one instant. A leader has every committed write, if a majority commits and the newest log wins. */
function wrongCards(world: World<ZooKeeper>, hasLost: boolean): readonly string[] {
  const cards = world.processes.map((server) => ({ server, place: story.place(server, world) }));
  const leaders = cards.filter(({ place }) => place.role === 'leads').map(({ server }) => server);
  // Leaders with different lists of voters can both be right.
  if (new Set(leaders.map(({ disk }) => String(disk.voters))).size > 1) return [];
  const committed = cards.flatMap(({ place }) => place.cells.filter((cell) => cell.committed));
  const [leader] = leaders;
  const isSafe = !world.setup.rulesOff.some((rule) => rule === 'majority-commits' || rule === 'most-recent-leads');
  const log = isSafe && !hasLost && isRunning(leader) ? leader.state.context.stable.history : null;
  const lost = committed.filter(
    ({ slot, label }) => log !== null && shortZxid(at(log, slot)?.zxid ?? noZxid) !== label,
  );
  return [
    ...(leaders.length > 1 ? [`${leaders.length} leaders`] : []),
    ...lost.map(({ label }) => `the leader lacks the committed ${label}`),
  ];
}

const text = ({ id, values }: Sentence, language: 'en' | 'zh-CN'): string => createTranslator(language)(id, values);

const limits = [
  ['en', 56, 85],
  ['zh-CN', 22, 40],
] as const;

export function tooLong({ says, because }: Claim): readonly string[] {
  return limits.flatMap(([language, most, mostBecause]) =>
    (
      [
        [says, most],
        [because, mostBecause],
      ] as const
    ).flatMap(([sentence, limit]) => {
      const told = sentence === null ? '' : text(sentence, language);
      // Only a counter that is nearly used up has that many digits.
      return told.replace(/\d{8,}/g, '99').length > limit ? [`too long: ${told}`] : [];
    }),
  );
}
