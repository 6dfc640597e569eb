import { alikeId } from '../../engine/findings/found-id';
import { type FoundRun, scenarioOf, type Titled, withRulesOn } from '../../engine/findings/found-run';
import { momentsOf, twinNotes } from '../../engine/findings/missing-rule';
import { dangerText, ruleOffText, rulesTitle } from '../../engine/findings/words';
import type { Translate } from '../../engine/i18n/translator';
import { type Instant, instant, stepIndex } from '../../engine/kernel/ids';
import { toArray } from '../../engine/kernel/vector';
import { lastBootOf } from '../../engine/narration/opening-scene';
import type { ScenarioSource } from '../../engine/runs/registry';
import { currentTrace } from '../../engine/runs/selectors';
import { instantOf } from '../../engine/runs/timeline';
import type { Moment } from '../../engine/runs/two-runs';
import type { PlayerState, PlayerStore } from '../player/contract';
import { toldRun } from '../player/story/told-run';
import { stopsOf } from './compare/aligned-stops';
import { isAsScripted } from './compare/lock-step';
import type { Pair } from './compare/pair';
import { pairAt } from './compare/put-beside';
import { runOfScenario, type Workshop } from './compare/second-run';
import type { Origin, PageStore } from './contract';
import { isStartByHand } from './open-and-play';
import { presenting } from './talk/presenting';

/** A finding as the checker hands it to the page. */
export interface Opening extends Titled {
  /** Without this, the same acts with all rules on stand next to a run that lacks a rule. */
  readonly isAlone?: boolean;
  /** It shows every act, because the user has not seen its list of steps. */
  readonly isWhole?: boolean;
  /** Another run for the same answer, which nobody can tell from this one at first. It stands next to it. */
  readonly alike?: Titled;
  /** A scenario to play next to it, from the beginning. */
  readonly beside?: ScenarioSource;
  /** What its end says, instead of the danger of a rule that is off. */
  readonly summary?: string;
  /** More runs for the report. */
  readonly sequels?: readonly Titled[];
  /** What the way back must know. */
  readonly origin?: Pick<Origin, 'about' | 'point'>;
}

/** Shows and plays a run of the checker, in one change of the page. The Back button restores the user's run. */
export function openFinding(page: PageStore, opening: Opening, workshop: Workshop, t: Translate): void {
  const { found, title, alike, beside, summary, sequels = [] } = opening;
  const source = scenarioOf(found, title, summary ?? (found.answer === undefined ? dangerText(found, t) : ''));
  const { first, where, setWorkbench, moveOn } = page.getState();
  const isBeside = found.run.setup.rulesOff.length > 0 && found.answer === undefined && !opening.isAlone;
  setWorkbench(false);
  moveOn(() => {
    first.getState().open(source);
    first.getState().seek(startBefore(opening, first.getState()));
    const state = first.getState();
    const origin = { ...opening.origin, scenario: state.scenario, route: where.route };
    const second = beside && runOfScenario(beside, workshop, state);
    if (second?.ok)
      return { pair: pairAt(instant(lastBootOf(currentTrace(state))), page, second.run, workshop), origin };
    const pair = alike ? withAlike(page, alike, workshop) : isBeside ? withRule(page, found, workshop, t) : null;
    return { pair, origin: { ...origin, sequels: runsFor(sequels, workshop, state) } };
  });
  if (found.answer !== undefined)
    pauseAt(first, instantOf(currentTrace(first.getState()), stepIndex(found.run.steps - 1)));
  if (!isStartByHand() && alike === undefined) first.getState().play();
}

/** The runs of these findings, for a report. */
export const runsFor = (findings: readonly Titled[], workshop: Workshop, shown: PlayerState): readonly PlayerState[] =>
  findings.flatMap(({ found, title }) => {
    const made = runOfScenario(scenarioOf(found, title), workshop, shown);
    return made.ok ? made.run.getState() : [];
  });

/** The finding that the first player shows, next to the same acts with the rules on. */
function withRule(page: PageStore, found: FoundRun, workshop: Workshop, t: Translate): Pair | null {
  const { first } = page.getState();
  const twin = withRulesOn(found, first.getState().scenario, {
    title: rulesTitle(found, 'with', t),
    summary: ruleOffText(found, 'end', t) || t('check.run.saves'),
    notes: (whole) => [...(found.past ?? []), ...twinNotes(found, whole, t)],
  });
  const made = runOfScenario(twin, workshop, first.getState());
  if (!made.ok) return null;
  const pair = pairAt(first.getState().playhead, page, made.run, workshop);
  const second = made.run.getState();
  const traces = [currentTrace(first.getState()), currentTrace(second)] as const;
  const moments = momentsOf(found, traces, second.notes, t).map((each) => withMessages(each, second));
  return { ...pair, crux: { moments } };
}

/** Two runs at the moment when nobody can tell them apart. */
function withAlike(page: PageStore, { found, title }: Titled, workshop: Workshop): Pair | null {
  const { first } = page.getState();
  const made = runOfScenario({ ...scenarioOf(found, title), id: alikeId }, workshop, first.getState());
  if (!made.ok) return null;
  const alike = instant(Math.max(...[first, made.run].map((run) => run.getState().notes[0]?.at ?? 0)));
  return pairAt(alike, page, made.run, workshop);
}

let stopWatching = (): void => {};

/** No alarm points at the answer to a question, so playing would rush past it. */
function pauseAt(player: PlayerStore, answer: Instant): void {
  const { scenario } = player.getState();
  stopWatching();
  stopWatching = player.subscribe((state, before) => {
    const passes = state.isPlaying && before.playhead < answer && answer <= state.playhead;
    if (passes && state.scenario === scenario && isAsScripted(state)) state.stopAt(answer);
  });
}

/** If the story tells how the second run obeys the rule, the picture needs the messages of that sentence. A note is about one step. */
function withMessages(moment: Moment, second: PlayerState): Moment {
  const [ours, theirs] = moment.at;
  const isTold = moment.kind === 'rule' && second.notes.every(({ at }) => at !== theirs);
  const stop = stopsOf(second).find(({ from }) => isTold && from === theirs);
  return { ...moment, at: [ours, stop?.at ?? theirs] };
}

/** The sentences that lead to the missing rule. With all of them, both runs would be the same for half a minute. */
const leadIn = 3;
/** A shorter beginning is played whole, because it introduces the processes. */
const longBeginning = 8;

function startBefore({ found: { crux, run, past }, isWhole }: Opening, state: PlayerState): Instant {
  const { telling, opening } = toldRun(state);
  // An audience has not read the list, so it must see every act.
  const point = presenting.get().isOn || isWhole ? run.acts[0] : (crux ?? opening);
  const before = toArray(telling.scenes).filter(
    ({ step }) => step < Math.min(point?.step ?? 0, crux?.step ?? run.steps),
  );
  const first = before.length > longBeginning && !past?.length ? before.at(-leadIn) : undefined;
  return instant(Math.max(lastBootOf(currentTrace(state)), first?.at ?? 0));
}
