import { missedSentence } from '../../../engine/exam/missed-sentence';
import type { Verdict } from '../../../engine/exam/verdict';
import { foundId } from '../../../engine/findings/found-id';
import { type Replay, replayOf, toldTrace } from '../../../engine/findings/replay';
import type { Translate } from '../../../engine/i18n/translator';
import { callsIn } from '../../../engine/kernel/code';
import { actorOf, rewind } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import type { ScenarioSource } from '../../../engine/runs/registry';
import type { Opening } from '../../../state/page/open-finding';
import type { Task } from './task';

export interface Finding {
  readonly opening: Opening;
  /** What the call of the verdict has done in this run. */
  readonly blame: string;
  /** For a stuck run: the same drill with the shipped rule. */
  readonly shipped: ScenarioSource | null;
}

/** The run of a verdict, ready to play. Null if it has none. */
export function findingOf(
  { rule, verdict, what, isLeaderless, call, run, scenario, foundBy }: Verdict,
  { entry, exam }: Task,
  t: Translate,
): Finding | null {
  if (run === null || scenario === null) return null;
  const replay = replayOf(entry, run);
  const input = JSON.stringify(call?.input);
  const step = toArray(replay.trace.steps).find((each) =>
    callsIn(each).some((own) => JSON.stringify(own.input) === input),
  );
  const process = step ? actorOf(step) : null;
  const crux = step && process !== null ? { step: step.index, cause: step.index, process, notes: [] } : null;
  // The event comes first, and then the two sentences about the call.
  const told =
    step && verdict !== 'invalid' ? entry.portrait.narrate(replay.trace, step, 'cause-first').slice(1, 3) : [];
  const blame = told.map((sentence) => t(sentence)).join(' ');
  const title = t('own-rule.run.yours', { rule });
  const found = { ...replay, goal: null, crux };
  // The summary stands at the end of the run, where the facts of that step no longer hold.
  const summary = step && blame ? t('own-rule.run.blame', { step: step.index + 1, blame }) : '';
  if (verdict !== 'stuck') return { opening: { found, title, summary }, blame, shipped: null };
  const answer = `${t('own-rule.stuck')} ${t(missedSentence({ what, isLeaderless }, entry))}`;
  const { code: _, ...fields } = scenario.fields;
  const drill = exam.drills[foundBy?.replace('drill:', '') ?? ''];
  const lines = drill ? [...drill.prepares, ...drill.demands] : scenario.lines;
  const parts = { ...scenario, lines, fields: { ...fields, title: t('own-rule.run.shipped') } };
  return {
    opening: { found: { ...found, ...withoutRetries(replay, step?.index ?? 0), answer }, title, summary: answer },
    blame,
    shipped: { id: `${foundId}-shipped`, parts },
  };
}

const mostSentencesAfterCall = 16;

/** A stuck cluster can retry for hundreds of sentences, and the user would never see the end. */
function withoutRetries(replay: Replay, call: number): Replay {
  const end = replay.scenes.filter(({ step }) => step > call)[mostSentencesAfterCall];
  return end ? toldTrace(replay.entry, rewind(replay.trace, end.step)) : replay;
}
