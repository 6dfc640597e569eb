import { createTranslator } from '../../src/engine/i18n/translator';
import type { Facts, ProtocolTypes } from '../../src/engine/kernel/protocol';
import { actorOf, arrivalIn } from '../../src/engine/kernel/run';
import { toArray } from '../../src/engine/kernel/vector';
import { hasCutLink, nameIn, sidesOf } from '../../src/engine/kernel/world';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { type PlayChecker, pastAt } from '../../src/protocols/shared/test/play';

type Truth = (past: AnyTrace, values: Facts) => boolean;

/** Checks the sentences that all protocols share, at the first and the last step at which the page says them. */
export const checkSharedSentences: PlayChecker<ProtocolTypes> = ({ trace, scenes }) =>
  scenes.flatMap(({ step, claim: { says, because } }, i) => {
    // Restore all is several acts, and the scene of the last one tells them all.
    const next = Math.min(trace.steps.length, ...scenes.slice(i + 1).map((each) => each.claim.firstStep ?? each.step));
    return [says, because].flatMap((sentence) =>
      [step, Math.max(step, next - 1)]
        .filter((each) => sharedTruths[sentence?.id]?.(pastAt(trace, each), sentence.values) === false)
        .map((each) => `step ${each}: false: ${createTranslator('en')(sentence)}`),
    );
  });

const positionsOf = ({ setup }: AnyTrace, ...names: readonly unknown[]): readonly number[] =>
  setup.processes.flatMap(({ name }, i) => (names.flat().includes(name) ? i : []));
const isUp: Truth = (past, { name }) => past.head.world.processes[positionsOf(past, name)[0]].status === 'up';

/** Those that wait are up, and reach none of the others, for the cause that the sentence gives. */
export const isWaitTrue: Truth = (past, { who, whoLast, whom, whomLast, whomForm, cause, missing, need, of }) => {
  const { processes, links } = past.head.world;
  const awaited = positionsOf(past, whom, whomLast);
  const causeOf = (i: number, j: number): string => {
    if (processes[i].status !== 'up') return 'none';
    if (processes[j].status === 'up') return links[i][j].cut ? 'cut' : 'none';
    return processes[j].status === 'paused' ? 'paused' : 'down';
  };
  const causes = positionsOf(past, who, whoLast).flatMap((i) => awaited.map((j) => causeOf(i, j)));
  const count = whomForm === 'long' ? 1 + whomLast : awaited.length;
  return (
    causes.length > 0 &&
    causes.every((each) => each === cause || (cause === 'mixed' && each !== 'none')) &&
    (need === undefined || (missing > 0 && of - count + missing === need))
  );
};

/** Both think that they lead, and the new one is on the larger side. */
const isReplaced: Truth = (past, { leader, old }) => {
  const { world } = past.head;
  const sides = sidesOf(world);
  const [[i], [j]] = [leader, old].map((name) => positionsOf(past, name));
  const followers = world.processes.filter(({ status }, k) => status === 'up' && sides[k] === sides[i]);
  const doLead = [i, j].every((k) => ['leader', 'leading'].includes(world.processes[k].state?.value));
  return doLead && sides[i] !== sides[j] && followers.length > sides.length / 2;
};

/** Whether a running process is on a side with more than half of the servers. */
export function reachesMajority(past: AnyTrace, name: unknown): boolean {
  const { world } = past.head;
  const sides = sidesOf(world);
  const [i] = positionsOf(past, name);
  const servers = world.processes.flatMap(({ kind }, k) => (kind === 'client' ? [] : k));
  const near = servers.filter((k) => world.processes[k].status === 'up' && sides[k] === sides[i]);
  return near.includes(i) && near.length > servers.length / 2;
}

const thinksItLeads = (past: AnyTrace, name: unknown): boolean =>
  ['leader', 'leading'].includes(past.head.world.processes[positionsOf(past, name)[0]]?.state?.value);

const isMinority: Truth = (past, values) =>
  isWaitTrue(past, values) && thinksItLeads(past, values.leader) && reachesMajority(past, values.leader);

const isLeaderless: Truth = (past, { outdated }) =>
  thinksItLeads(past, outdated) && past.setup.processes.every(({ name }) => !reachesMajority(past, name));

/** A leader of Raft or Multi-Paxos does not wait for a server that would make it step down. */
const isUsefulWait: Truth = (past, values) => {
  const eras = past.head.world.processes.map(({ disk }) => disk.stable.term ?? disk.stable.promised ?? 0);
  const isOutdated = (name): boolean =>
    thinksItLeads(past, name) && eras[positionsOf(past, name)[0]] < Math.max(...eras);
  return isWaitTrue(past, values) && (past.setup.config.prepares === 'always' || !isOutdated(values.whoLast));
};

/** A coordinator that presumes an outcome has forgotten it, and so repeats nothing. */
const lastRuleOf = (past: AnyTrace, name: unknown): string | undefined =>
  toArray(past.steps)
    .flatMap((step) => (actorOf(step) !== null && nameIn(past, actorOf(step)) === name ? step.effects : []))
    .findLast(({ type }) => type === 'because')?.rule;

export const sharedTruths: Readonly<Record<string, Truth>> = {
  'story.waits': isUsefulWait,
  'story.waits.because': isWaitTrue,
  'story.waits.reason': isUsefulWait,
  'story.minority': isMinority,
  'story.minority.because': isMinority,
  'story.leaderless': isLeaderless,
  'story.leaderless.because': isLeaderless,
  'story.leaderless.reason': isLeaderless,
  'story.replaced.because': isReplaced,
  'story.replaced': isReplaced,
  'story.replaced.reason': isReplaced,
  'story.act.crash': (past, values) => !isUp(past, values),
  'story.act.start': isUp,
  'story.act.heal': ({ head }, { kind }) => hasCutLink(head.world) === (kind === 'partly'),
  'story.act.partition': (past, { kind, first, second, alone }) => {
    const sides = sidesOf(past.head.world);
    const sizeAt = (i: number): number => sides.filter((side) => side === sides[i]).length;
    if (kind === 'one') return sizeAt(positionsOf(past, alone)[0]) === 1;
    return new Set(sides).size === 2 && sizeAt(0) >= first && sides.length - sizeAt(0) >= second;
  },
  'story.restored': (past, { who, whoLast }) => {
    const { world } = past.head;
    const areBack = positionsOf(past, who, whoLast).every((i) => world.processes[i].incarnation > 1);
    return areBack && !hasCutLink(world) && world.processes.every(({ status }) => status === 'up');
  },
  'story.answers': (past, { asker }) =>
    toArray(past.steps)
      .flatMap((step) => arrivalIn(step) ?? [])
      .some(({ from, message }) => nameIn(past, from) === asker && message.type === 'DECISION-REQUEST'),
  'story.resent.because': (past) => !lastRuleOf(past, 'C')?.startsWith('presumes'),
  'story.resent': (past, { name, what }) => {
    const steps = toArray(past.steps);
    const loss = steps.find(
      ({ occurrence: { type, from, content } }) =>
        type === 'lost' && nameIn(past, from) === name && content.type === what,
    );
    return steps
      .slice(loss?.index ?? steps.length)
      .some(
        (step) => actorOf(step) === loss.occurrence.from && step.effects.some(({ message }) => message?.type === what),
      );
  },
};
