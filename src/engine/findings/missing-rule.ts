import type { ProtocolEntry } from '../contract/entry';
import type { Model } from '../contract/model';
import type { Translate } from '../i18n/translator';
import { type Instant, instant, type StepIndex, stepIndex } from '../kernel/ids';
import type { Facts } from '../kernel/protocol';
import { actorOf, eventName, worldAt } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import { at, last, slice, toArray } from '../kernel/vector';
import { isRunning, nameIn, processOf } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { foresee } from '../runs/foresee';
import type { Note } from '../runs/made-run';
import { placeAt } from '../runs/place-at';
import { instantOf } from '../runs/timeline';
import type { Moment, Two } from '../runs/two-runs';
import type { StepNote } from '../scenario/write-acts';
import type { Scene } from '../story/telling';
import { rulesText } from './check-words';
import { keptBy, lostWrite } from './disk-change';
import { type Crux, eventsIn, type FoundRun, obeyedIn, type ProcessStep } from './found-run';
import type { Planned } from './plan';
import { type Replay, toldTrace } from './replay';
import { plainIn, ruleOffText, ruleText } from './words';
import { actSentence } from './written-run';

interface Missed extends ProcessStep {
  /** The name of the event that the process has handled. */
  readonly event: string;
  readonly values: Facts;
}

type Subject = Pick<Planned, 'entry' | 'model'>;

/** The steps at which a run needed the one rule that is off, unless the story tells them. */
export function missedIn(
  { entry, model }: Subject,
  trace: AnyTrace,
): readonly (ProcessStep & { readonly says: Sentence })[] {
  const [rule = '', ...others] = trace.setup.rulesOff;
  const events = (others.length === 0 && entry.portrait.ownTexts.missing[rule]) || [];
  const all = stepsThatDiffer(trace, model, (event) => events.includes(event));
  return [...new Set(all.map(({ event }) => event))]
    .flatMap((event) =>
      decisiveOf(
        all.filter((each) => each.event === event),
        trace,
      ),
    )
    .map(({ step, process, event, values }) => ({
      step,
      process,
      says: { id: `${ruleText(entry, rule)}.missing.${event}`, values },
    }));
}

/** Where a played run shows that a rule is missing: in a note, or else in the next sentence of the story. */
export function cruxOf(subject: Subject, replay: Replay, t: Translate): Crux | null {
  const { entry, run, trace, scenes } = replay;
  // A note would replace the alarm of its step.
  const end = harmIn(scenes, run);
  const missed = missedIn(subject, trace);
  const [crash] = missed.slice(-1).map((each) => crashAfter(each, trace));
  const notes = [
    ...missed.map(({ step, says }) => ({ step, text: `${t(says)} ${t('check.missing')}` })),
    ...lossNotes(entry, trace, t).filter(({ step }) => step === crash?.step),
  ].filter(({ step }) => step < end);
  const noted = missed.find(({ step }) => step < end);
  if (noted !== undefined) return { step: noted.step, cause: noted.step, process: noted.process, notes };
  // Participants are blocked before the timer that would have freed them runs out. So that step is in the future.
  return toldIn(subject, replay) ?? toldIn(subject, toldTrace(entry, foresee(trace, entry)));
}

/** The sentence of the story that follows a step that needed the rule. */
function toldIn({ model }: Subject, { trace, scenes }: Replay): Crux | null {
  const all = stepsThatDiffer(trace, model, () => true);
  const [first] = decisiveOf(all, trace);
  const scene = first && scenes.find(({ step }) => step >= first.step);
  if (!scene) return null;
  // Several processes can skip the rule, but the sentence is about one.
  const done = at(trace.steps, scene.step);
  const cause = all.findLast(({ step, process }) => step <= scene.step && done && process === actorOf(done)) ?? first;
  return { step: scene.step, cause: cause.step, process: cause.process, notes: [] };
}

/** A note for each act that takes a write away. The story tells what an act means for the others, and not what it loses. */
export const lossNotes = (entry: ProtocolEntry, trace: AnyTrace, t: Translate, why = lostWrite): readonly StepNote[] =>
  toArray(trace.interventions).flatMap((done) => {
    const because = why(entry, trace, done, t);
    const says = because && actSentence(entry, trace, done);
    return says && because ? [{ step: done.step, text: `${t(says)} ${t(because)}` }] : [];
  });

/** The first alarm, or else the end of what the checker has found. */
const harmIn = (scenes: readonly Scene[], { steps }: FoundRun['run']) =>
  scenes.find(({ claim }) => claim.tone === 'broken')?.step ?? stepIndex(steps - 1);

/** The notes of the run with the rule. The last says why it is safe, if the story does not and the rule has a text for that. */
export function twinNotes(found: FoundRun, twin: AnyTrace, t: Translate): readonly StepNote[] {
  const obeying = toldTrace(found.entry, twin);
  const notes = obedienceIn(found, obeying, t);
  const text = ruleOffText(found, 'saves', t);
  if (text === '' || twin.violations.length > 0) return notes;
  const [, safe] = harmOf(found, [found, obeying]);
  // While both runs play, an earlier step would give the verdict before the harm. And a note must not replace a sentence.
  const told = new Set(obeying.scenes.map(({ step }) => step));
  const step =
    toArray(twin.steps).find(({ at, index }) => at >= safe && !told.has(index))?.index ?? placeAt(twin, safe).step;
  return [...notes.filter((note) => note.step < step), { step, text: t('check.saves', { text }) }];
}

/** Where the twin obeys the rule, and the crash that loses a write without the rule. */
function obedienceIn(
  { entry, run, trace, crux }: FoundRun,
  { trace: twin, scenes }: Replay,
  t: Translate,
): readonly StepNote[] {
  const obeyed = obeyedIn(twin, trace, crux);
  // If the story tells that step, it says more.
  if (obeyed === null || scenes.some(({ step }) => step === obeyed.step)) return [];
  const [lost, crash] = [crux && crashAfter(crux, trace), crashAfter(obeyed, twin)];
  const [name, rule] = [nameIn(twin, obeyed.process), rulesText(entry, run.setup.rulesOff, t)];
  const crashNote = (): readonly StepNote[] => {
    if (!crux || !lost || !crash || !crux.notes.some(({ step }) => step === lost.step)) return [];
    const note = (because: string, says = actSentence(entry, twin, crash)) =>
      says ? [{ step: crash.step, text: `${t(says)} ${because}` }] : [];
    const loss = lostWrite(entry, twin, crash, t);
    const parts = keptBy(entry, crux.process, [worldAt(trace, lost.step), worldAt(twin, crash.step)], t);
    if (loss === null) return note(t('check.act.keptWrite', { parts, count: parts.length }));
    // Both runs lose the write, so only the answer tells them apart.
    const answered = receiversOf(twin, obeyed, crash.step);
    const to = receiversOf(trace, crux, lost.step).find((each) => !answered.includes(each));
    if (to === undefined) return note(t(loss));
    // Its last message went to another process, and would be taken for that answer.
    return note(t('check.act.unanswered', { to: nameIn(twin, to) }), { id: 'check.act.crash', values: { name } });
  };
  const does = ruleOffText({ entry, run }, 'obeyed', t, { name }) || t('check.obeys', { name });
  return [{ step: obeyed.step, text: `${does} ${rule}` }, ...crashNote()];
}

/** The processes to which one has sent a message, from its step on. */
const receiversOf = ({ steps }: AnyTrace, { step, process }: ProcessStep, until: StepIndex) =>
  [...slice(steps, step, until)]
    .flatMap((each) => (actorOf(each) === process ? each.effects : []))
    .flatMap((effect) => (effect.type === 'send' ? [effect.to] : []));

/** When the run goes wrong, and the instant of its twin that belongs next to that. */
function harmOf({ run }: FoundRun, [{ trace, scenes }, twin]: Two<Replay>): Two<Instant> {
  const harm = instantOf(trace, harmIn(scenes, run));
  const [ours, theirs] = [last(trace.interventions), last(twin.trace.interventions)];
  const lagging = harm + (theirs?.at ?? 0) - (ours?.at ?? 0);
  // With the rule, the answer to the last act may come after the harm.
  const answer = twin.scenes.find(({ step }) => theirs && step > theirs.step);
  return [harm, instant(Math.max(harm, lagging, answer?.at ?? 0))];
}

/**
 * What a reader must see side by side: the missing rule, the crash of that process, and what goes wrong. `notes` are those of
 * the twin. None of them may come before its moment, or it would answer what the first run has not done yet.
 */
export function momentsOf(
  found: FoundRun,
  [trace, twin]: Two<AnyTrace>,
  notes: readonly Note[],
  t: Translate,
): readonly Moment[] {
  const [harm, safe] = harmOf(found, [toldTrace(found.entry, trace), toldTrace(found.entry, twin)]);
  const causes = causesOf(found, [trace, twin], t).filter(({ kind, at }) => kind === 'rule' || at[0] < harm);
  const [here = -1, there = -1] = causes.at(-1)?.at ?? [];
  const noted = notes.findLast(({ at }) => at > there)?.at;
  // The step that lacks the rule can be the harm itself.
  if (harm <= here)
    return causes.map(({ kind, at }) => ({ kind, at: [at[0], notes.at(-1)?.at ?? instant(Math.max(...at))] }));
  return [...causes, { kind: 'harm', at: [harm, noted ?? instant(Math.max(safe, there))] }];
}

function causesOf({ entry, crux }: FoundRun, [trace, twin]: Two<AnyTrace>, t: Translate): readonly Moment[] {
  // No single step skips a rule about the sizes of quorums.
  if (!crux) return [];
  const moment = (kind: Moment['kind'], ours: StepIndex, theirs?: StepIndex): Moment => ({
    kind,
    at: [instantOf(trace, ours), theirs === undefined ? instantOf(trace, ours) : instantOf(twin, theirs)],
  });
  const obeyed = obeyedIn(twin, trace, crux);
  const [crash, same] = [crashAfter(crux, trace), crashAfter(obeyed ?? crux, twin)];
  const rule = moment('rule', crux.step, obeyed?.step);
  if (!crash || !same) return [rule];
  const kept = keptBy(entry, crux.process, [worldAt(trace, crash.step), worldAt(twin, same.step)], t);
  return [rule, { ...moment('crash', crash.step, same.step), ...(kept.length > 0 && { otherDisk: crux.process }) }];
}

const crashAfter = ({ step, process }: ProcessStep, { interventions }: AnyTrace) =>
  toArray(interventions).find(({ act, step: then }) => act.type === 'crash' && act.process === process && then > step);

/**
 * With the rules, the process would have done something else in these steps. It looks only at the events that `isMeant` accepts.
 */
function stepsThatDiffer(trace: AnyTrace, model: Model, isMeant: (event: string) => boolean): readonly Missed[] {
  const { protocol, withRules } = model;
  if (withRules === undefined) return [];
  const resultOf = (...reaction: Parameters<typeof protocol.step>): string => {
    const [state, effects] = protocol.step(...reaction);
    return JSON.stringify([withRules(state), effects.filter(({ type }) => type !== 'because')]);
  };
  return eventsIn(trace).flatMap(({ step, process, event }): readonly Missed[] => {
    const name = eventName(event);
    const before = isMeant(name) ? processOf(worldAt(trace, step - 1), process) : undefined;
    if (!isRunning(before)) return [];
    if (resultOf(before.state, event) === resultOf(withRules(before.state), event)) return [];
    const about = event.kind === 'message' ? { ...plainIn(event.message), from: nameIn(trace, event.from) } : {};
    return [{ step, process, event: name, values: { ...about, name: nameIn(trace, process) } }];
  });
}

/** Of several steps that have missed a rule, the one that matters. */
function decisiveOf(alike: readonly Missed[], trace: AnyTrace): readonly Missed[] {
  const isBeforeCrash = (missed: Missed): boolean => crashAfter(missed, trace) !== undefined;
  const end = last(trace.steps);
  const causesEnd = ({ step, process }: Missed): boolean => end?.cause === step && actorOf(end) === process;

  // A rule about the disk matters to the process that crashes. The last step has its alarm anyway.
  const found =
    alike.findLast(isBeforeCrash) ??
    alike.find(causesEnd) ??
    alike.findLast(({ step }) => step < trace.steps.length - 1);
  return found === undefined ? alike : [found];
}
