import type { ProtocolEntry } from '../contract/entry';
import type { Translate } from '../i18n/translator';
import { actorOf, arrivalIn, isSave, worldAt } from '../kernel/run';
import { at, slice } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { keptBy } from './disk-change';
import { plainIn } from './words';
import type { Line } from './written-run';

/** Adds what only the motion of the stage shows. The lines are in the order of their steps. */
export const withUntoldSteps = (
  lines: readonly Line[],
  entry: ProtocolEntry,
  trace: AnyTrace,
  t: Translate,
): readonly Line[] =>
  lines.flatMap((line, i) => {
    // A line about a process tells its answer too.
    const isTold = line.actors.includes(actorAt(trace, line.step)) && line.kind !== 'act';
    const range = [(lines[i - 1]?.step ?? line.step) + 1, line.step + (isTold ? 0 : 1)] as const;
    const saved = lines[i - 1]?.kind === 'missing' ? savedBefore(entry, trace, range, t) : [];
    return [...answersIn(entry, trace, range), ...saved, ...lastWordsAt(trace, line), line];
  });

function actorAt(trace: AnyTrace, index: number): string {
  const step = at(trace.steps, index);
  const actor = step ? actorOf(step) : null;
  return actor === null ? '' : nameIn(trace, actor);
}

/** The messages for which the protocol has a text. Equal ones share a line. */
function answersIn(
  { portrait, protocol }: ProtocolEntry,
  trace: AnyTrace,
  range: readonly [number, number],
): readonly Line[] {
  const lines = new Map<string, Line>();
  for (const { index: step, effects } of slice(trace.steps, ...range)) {
    const message = effects.find((effect) => effect.type === 'send')?.message;
    const text = `${protocol.id}.sends.${message?.type}`;
    if (message === undefined || !portrait.ownTexts.checker.includes(text)) continue;
    const facts = plainIn(message);
    const key = JSON.stringify(facts);
    const actors = [...new Set(lines.get(key)?.actors).add(actorAt(trace, step))].sort();
    const says = {
      id: `${portrait.catalogue}.check.${text}`,
      values: { ...facts, names: actors, count: actors.length },
    };
    lines.set(key, { step, kind: 'news', says, because: null, actors });
  }
  return [...lines.values()].sort((a, b) => a.step - b.step);
}

/** The step that lacks a rule can answer a process that has crashed since it sent its message. */
function lastWordsAt(trace: AnyTrace, { kind, step }: Line): readonly Line[] {
  const done = at(trace.steps, step);
  const arrival = kind === 'missing' && done && arrivalIn(done);
  if (!arrival) return [];
  const hasCrashed = [...slice(trace.interventions)].some(
    ({ act, step: then }) =>
      act.type === 'crash' && act.process === arrival.from && Number(done.cause) < then && then < step,
  );
  const values = { name: actorAt(trace, step), from: nameIn(trace, arrival.from), message: arrival.message.type };
  return hasCrashed
    ? [{ step: step - 1, kind: 'news', says: { id: 'check.lastWords', values }, because: null, actors: [values.from] }]
    : [];
}

/** If these steps end with a crash, what that process has still saved. The line of the crash tells only what it loses. */
function savedBefore(
  entry: ProtocolEntry,
  trace: AnyTrace,
  range: readonly [number, number],
  t: Translate,
): readonly Line[] {
  const steps = [...slice(trace.steps, ...range)];
  const end = steps.at(-1)?.occurrence;
  if (end?.type !== 'act' || end.act.type !== 'crash') return [];
  const { process } = end.act;
  return steps
    .filter((each) => isSave(each) && actorOf(each) === process)
    .flatMap(({ index: step }) => {
      const parts = keptBy(entry, process, [worldAt(trace, step - 1), worldAt(trace, step)], t);
      const says = { id: 'check.decided.saved', values: { parts, name: nameIn(trace, process) } };
      return parts.length === 0 ? [] : { step, kind: 'news', says, because: null, actors: [says.values.name] };
    });
}
