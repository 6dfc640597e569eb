import { isEventful } from '../../../../engine/contract/is-eventful';
import type { Claim, Past, Tally } from '../../../../engine/contract/story';
import { createTranslator } from '../../../../engine/i18n/translator';
import { rewind, worldAfter, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { slice } from '../../../../engine/kernel/vector';
import { isRunning, nameIn } from '../../../../engine/kernel/world';
import { type Speech, silence, speak } from '../../../../engine/story/speech';
import { withOnlyProved } from '../../../shared/faults/only-proved';
import { wrongLabels } from '../../../shared/test/labels';
import { impossibleIn } from '../../../shared/test/what-if';
import { tooFew } from '../../explain/story/situation';
import { story as usual } from '../../explain/story/story';
import { termAt } from '../../model/log';
import type { Raft } from '../../model/state';
import { actTruths, crashTruths } from './act-truths';
import { erasedTruths } from './erased-truths';
import { forcedTruths } from './forced-truths';
import { futileTruths } from './futile-truths';
import { wrongMarks } from './marks';
import { memberTruths } from './member-truths';
import { newcomerTruths } from './newcomer-truths';
import { noOpTruths } from './no-op-truths';
import { areEnoughUp, hasForgotten, isCut } from './observed';
import { oneWayTruths } from './one-way-truths';
import { sessionTruths } from './session-truths';
import { firstTruths, lastingTruths } from './truths';

const story = withOnlyProved(usual);

/** A run that was told up to its end. */
export interface Told {
  readonly trace: Past<Raft>;
  readonly speech: Speech;
  /** The last entry that was committed. */
  readonly committed: number;
  /** Everything that is wrong in the new steps. */
  readonly problems: readonly string[];
}

/** Tells a run as the page does, from the end of an earlier one on. */
export function toldRun(run: Past<Raft>, earlier: Told | null = null): Told {
  const problems: string[] = [];
  let { speech, committed } = earlier ?? { speech: silence, committed: 0 };
  let world = earlier?.trace.head.world ?? worldAt(run, -1);
  for (const step of slice(run.steps, earlier?.trace.steps.length ?? 0)) {
    const before = world;
    world = worldAfter(run, world, step);
    for (const effect of step.effects)
      if (effect.type === 'reach' && effect.milestone === 'committed')
        committed = Math.max(committed, Number(effect.facts.index));
    if (!isEventful(step, before, story)) continue;
    const past = rewind(run, step.index, { world, ghost: null });
    const { said } = speech;
    speech = speak(speech, story.claims(past), step.index);
    const next = speech.said;
    const isNew = next !== null && next !== said;
    const moment = { past, run, before };
    const found = [
      ...(next === null ? [] : falseAt(moment, next, isNew)),
      ...(isNew ? [...tooLong(next), ...wrongLabels(run.setup, next)] : []),
      ...wrongCards(moment, committed),
      ...wrongMarks(moment),
      ...(next === null ? [] : uncounted(world, next)),
      ...(next === null ? [] : unnamed(world, next)),
      ...uncast(world),
      ...(tooFew(world) === null && !areEnoughUp(world) ? ['does not say that too few servers are up'] : []),
      ...(next === null ? [] : impossibleIn(world, next).map((command) => `offers in vain: ${command}`)),
    ];
    problems.push(...found.map((what) => `step ${step.index}: ${what}`));
  }
  return { trace: run, speech, committed, problems };
}

/** Correct servers never show two leaders at once, and never take back a committed entry. */
function wrongCards({ past, run }: Moment, known: number): readonly string[] {
  const { world } = past.head;
  if (world.setup.rulesOff.length > 0 || hasForgotten(past)) return [];
  const cards = world.processes.map((server) => story.place(server, world));
  const leaders = cards.filter(({ role }) => role === 'leads').length;
  // A server with a forced list can replace an entry that was really committed.
  const final = run.head.world.processes
    .filter(({ disk }) => disk.voters === null)
    .filter(isRunning)
    .map(({ state }) => state.context)
    .toSorted((a, b) => b.commitIndex - a.commitIndex)[0];
  const wrong = cards.flatMap(({ cells }, i) => {
    const server = world.processes[i];
    // A follower shows only what its leader has told it.
    const told = Math.min(known, isRunning(server) ? server.state.context.commitIndex : 0);
    return cells.filter(({ slot, era, committed }) => {
      const term = final && slot < final.commitIndex ? termAt(final.stable.log, slot + 1) : null;
      return term !== null && term !== undefined && (committed ? term !== era : slot < told && term === era);
    });
  });
  const newest = newestLed(world);
  // Only a candidate that has begun after the election still gets its tally.
  const last = (name: string, by?: Tally['by']): number =>
    [...slice(past.milestones)].findLastIndex(
      ({ milestone, process, facts }) => milestone === name && facts.term === newest && process === (by ?? process),
    );
  const isVoid = ({ of, by }: Tally): boolean =>
    of.id === 'raft.story.tally.votes' &&
    last('campaigned', by) < last('leaderElected') &&
    world.processes.some(
      (each) =>
        each.id === by &&
        isRunning(each) &&
        each.state.value === 'candidate' &&
        each.state.context.stable.term <= newest,
    );
  return [
    ...(story.tallies(world).some(isVoid) ? ['votes are counted for a term that has a leader'] : []),
    ...(leaders > 1 ? [`${leaders} leaders`] : []),
    ...wrong.map(({ slot, committed }) => `entry ${slot + 1} is shown as ${committed ? '' : 'not '}committed`),
  ];
}

/** The newest term that has a leader now. */
const newestLed = ({ processes }: Past<Raft>['head']['world']): number =>
  Math.max(
    0,
    ...processes.flatMap((each) =>
      isRunning(each) && each.state.value === 'leader' ? [each.state.context.stable.term] : [],
    ),
  );

/** The tally must have the candidate that the page speaks about, unless its term already has a leader or is over. */
function uncounted(world: Past<Raft>['head']['world'], { says }: Claim): readonly string[] {
  const [tally] = story.tallies(world);
  const isOver = newestLed(world) >= Number(says.values.term);
  if (tally?.slot !== null || isOver || !/claim\.(campaigns|again|rivals|votes|enoughVotes|asksFirst)$/.test(says.id))
    return [];
  const { of, note } = tally;
  // A tie names no candidate. The tallies of all of them follow it.
  const subjects = of.id === 'story.tie' ? story.tallies(world).map((each) => each.of) : [of, note];
  const named = subjects.flatMap((each) => each?.values.name ?? []);
  return named.includes(String(says.values.name)) ? [] : [`does not count for ${says.values.name}`];
}

/** A claim that names voters must name all that the tally shows. A later vote can overtake an earlier one. */
function unnamed(world: Past<Raft>['head']['world'], { says: { id, values } }: Claim): readonly string[] {
  if (id !== 'raft.story.claim.votes') return [];
  const named = [values.name, values.others, values.last].flat();
  const own = story.tallies(world).find(({ of }) => of.values.name === values.name);
  const arrived = own?.quorums.flatMap(({ have }) => have.filter(({ coming }) => !coming)) ?? [];
  return arrived.flatMap(({ id }) => (named.includes(nameIn(world, id)) ? [] : [`does not name the vote of ${id}`]));
}

/** Every vote that the page counts is on the disk of its voter, unless that voter has gone on to a newer term. */
function uncast(world: Past<Raft>['head']['world']): readonly string[] {
  if (world.setup.rulesOff.length > 0) return [];
  return story.tallies(world).flatMap(({ of, by, quorums }) => {
    if (of.id !== 'raft.story.tally.votes') return [];
    const asker = world.processes.find(({ id }) => id === by);
    const term = isRunning(asker) ? asker.state.context.stable.term : 0;
    const voters = quorums.flatMap(({ have }) => have.map(({ id }) => id));
    return world.processes
      .filter(
        ({ id, disk: { stable } }) =>
          voters.includes(id) && (stable.term < term || (stable.term === term && stable.votedFor !== by)),
      )
      .map(({ id }) => `counts a vote of server ${id} for server ${by} that it has not cast`);
  });
}

/** A moment of a run. */
export interface Moment {
  /** The run up to now. */
  readonly past: Past<Raft>;
  /** The whole run. Only the checks know the future. */
  readonly run: Past<Raft>;
  /** The world before the last step. */
  readonly before: Past<Raft>['head']['world'];
}

export function falseAt(moment: Moment, { says, because }: Claim, isFirst: boolean): readonly string[] {
  const values = { ...says.values, ...because?.values };
  // A claim and its reason can name different servers.
  const holds = ({ id, values: own }: Sentence): boolean =>
    ((lastingTruths[id] ?? actTruths[id])?.(moment, { ...values, ...own }) ?? true) &&
    (!isFirst || (oneWayTruths[id]?.(moment, { ...values, ...own }) ?? true)) &&
    (!isFirst || id !== 'story.act.heal' || isCut(moment.before)) &&
    (!isFirst ||
      ((
        firstTruths[id] ??
        crashTruths[id] ??
        erasedTruths[id] ??
        forcedTruths[id] ??
        futileTruths[id] ??
        sessionTruths[id] ??
        memberTruths[id] ??
        noOpTruths[id] ??
        newcomerTruths[id]
      )?.(moment, {
        ...values,
        ...own,
      }) ??
        true));
  return [says, because].flatMap((sentence) =>
    sentence === null || holds(sentence) ? [] : [`false: ${text(sentence, 'en')} (${sentence.id})`],
  );
}

const text = ({ id, values }: Sentence, language: 'en' | 'zh-CN'): string => createTranslator(language)(id, values);

const limits = [
  ['en', 56, 85],
  ['zh-CN', 22, 40],
] as const;

const tooLong = ({ says, because }: Claim): readonly string[] =>
  limits.flatMap(([language, most, mostBecause]) => {
    const [claim, reason] = [text(says, language), because === null ? '' : text(because, language)];
    return [
      ...(claim.length > most ? [`too long: ${claim}`] : []),
      ...(reason.length > mostBecause ? [`too long: ${reason}`] : []),
      ...(/\{|story\.|undefined|null|\b[Oo]ne (votes|servers)/.test(claim + reason)
        ? [`unfinished: ${claim} ${reason}`]
        : []),
    ];
  });
