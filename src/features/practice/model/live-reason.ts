import type { Claim } from '../../../engine/contract/story';
import { isShipped } from '../../../engine/kernel/code';
import type { ProcessId } from '../../../engine/kernel/ids';
import { rewind, worldAfter } from '../../../engine/kernel/run';
import type { Sentence } from '../../../engine/kernel/sentence';
import { at, slice } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { type Scene, tell } from '../../../engine/story/telling';
import { sentence } from './exercise';
import type { LiveRun } from './live';
import type { Riddle } from './riddles';

/** Why a run has given this answer. Empty if no sentence of its story is related to the answer. */
export function reasonFor(riddle: Riddle, run: LiveRun, whole: AnyTrace): readonly Sentence[] {
  const answer = riddle.read(whole);
  const scenes = [...slice(tell(whole, run.entry.story).scenes)];
  // Why nobody leads, the last sentence says best. But a story with clients is about them.
  const { world } = whole.head;
  const ending = scenes.at(-1);
  const hasClients = world.processes.some(({ kind }) => kind === 'client');
  if (answer === 'nobody' && !hasClients && ending?.claim.because && !isAboutRequest(ending, whole))
    return saidBy(ending.claim);
  if (answer === 'nobody' || answer === riddle.read(run.past))
    return whyNot(riddle, run, whole) ?? standstill(riddle, scenes, whole);
  // An election is decided by its last contest.
  const since = lastFault(whole);
  const contest = scenes.findLast(
    ({ step, claim }) => riddle.kind === 'leader' && step >= since && claim.contest?.winner === answer,
  )?.claim;
  if (contest?.because) return [contest.because];
  const later = scenes.filter(({ step }) => step >= run.past.steps.length);
  const claim = contest ?? cause(riddle, later, run.past, whole);
  // The story does not tell each commit.
  const isPlainCommit = claim === undefined && answer === 'committed' && isShipped(whole.setup);
  return isPlainCommit ? sentence('live.entry.because', riddle.values) : saidBy(claim);
}

const lastFault = ({ interventions }: AnyTrace): number =>
  [...slice(interventions)].findLast(({ act }) => act.type !== 'request')?.step ?? 0;

const saidBy = (claim: Claim | undefined): readonly Sentence[] =>
  claim === undefined ? [] : [claim.says, ...(claim.because ? [claim.because] : [])];

/** What is missing, if the run ends as it began, or without a leader. */
function whyNot(
  { kind, about }: Riddle,
  { entry, explainer, past }: LiveRun,
  whole: AnyTrace,
): readonly Sentence[] | null {
  const [before, then] = [past, whole].map(({ head }) => entry.dialect.roles.leader?.(head.world) ?? null);
  const isLed = then !== null && then !== before;
  if (kind === 'survives' && isLed) return sentence('live.survives.because');
  // Without a leader, the others can commit nothing.
  const subject = kind === 'survives' ? ({ type: 'whole' } as const) : about;
  const { world } = whole.head;
  const question = explainer
    ?.questions(whole, world, subject)
    .find((each) => !each.isGeneral && (subject.type !== 'whole' || each.kind === 'noLeader'));
  const findings = question === undefined ? [] : (explainer?.answer(whole, world, question) ?? []);
  const reasons = findings.filter(({ holds, isTitle }) => holds !== true && !isTitle).slice(0, 2);
  return reasons.length === 0 ? null : reasons.map((finding) => finding.sentence);
}

/** The last thing that the story explains about the process of a question, since the last fault. */
function standstill(riddle: Riddle, scenes: readonly Scene[], whole: AnyTrace): readonly Sentence[] {
  const since = lastFault(whole);
  const scene = scenes.findLast(({ step, claim }) => step >= since && claim.because && isAbout(claim, riddle, whole));
  // The claim of a request only repeats the question.
  return saidBy(scene?.claim).slice(scene && isRequest(scene, whole) ? 1 : 0);
}

function isRequest({ step }: Scene, { steps }: AnyTrace): boolean {
  const occurrence = at(steps, step)?.occurrence;
  return occurrence?.type === 'act' && occurrence.act.type === 'request';
}

const isAboutRequest = (scene: Scene, whole: AnyTrace): boolean =>
  isRequest(scene, whole) || scene.claim.about.some(({ type }) => type === 'request');

/** Of the step that settles the answer and its causes: the nearest one that teaches a point, or else the nearest. */
function cause(riddle: Riddle, later: readonly Scene[], past: AnyTrace, whole: AnyTrace): Claim | undefined {
  const settling = settlingStep(riddle, past, whole);
  const chain = new Set<number>();
  for (
    let step = at(whole.steps, settling);
    step !== undefined;
    step = at(whole.steps, step.cause ?? whole.steps.length)
  )
    chain.add(step.index);
  // The story can tell the outcome a few steps later.
  const outcome = later.find(({ step }) => step >= settling);
  const related = later.filter(
    (each) => chain.has(each.step) || (each === outcome && isAbout(each.claim, riddle, whole)),
  );
  const key = related.findLast(({ claim }) => claim.isKey);
  // Other claims about a new leader say what it does next, and not why it leads.
  return (key ?? (riddle.kind === 'leader' ? undefined : related.at(-1)))?.claim;
}

/** The step from which on the answer stays the same. */
function settlingStep({ read }: Riddle, past: AnyTrace, whole: AnyTrace): number {
  const answer = read(whole);
  let [{ world }, settling] = [past.head, past.steps.length];
  for (const step of slice(whole.steps, past.steps.length)) {
    world = worldAfter(whole, world, step);
    if (read(rewind(whole, step.index, { world, ghost: null })) !== answer) settling = step.index + 1;
  }
  return settling;
}

/** A question about the whole run is about the process that is its answer. */
function isAbout({ about, says }: Claim, riddle: Riddle, whole: AnyTrace): boolean {
  return subjectsOf(riddle, whole).some(
    (id) =>
      about.some((each) => each.type === 'process' && each.id === id) ||
      Object.values(says.values).flat().includes(nameIn(whole, id)),
  );
}

function subjectsOf({ about, read }: Riddle, whole: AnyTrace): readonly ProcessId[] {
  const { processes, requests } = whole.head.world;
  if (about.type === 'process') return [about.id];
  if (about.type === 'request') return [at(requests, about.id)?.target ?? []].flat();
  return processes.flatMap(({ id }) => (nameIn(whole, id) === read(whole) ? id : []));
}
