import { type JSX, type ReactNode, useMemo, useState } from 'react';
import type { Decided } from '../../../engine/checker/decided';
import { usualRun } from '../../../engine/checker/question';
import { whyRefused } from '../../../engine/checker/why-refused';
import { canBeDecided } from '../../../engine/findings/can-be-decided';
import { limitsSentence, quoted } from '../../../engine/findings/check-words';
import { decidedRows } from '../../../engine/findings/decided-rows';
import { assumptionsOf, type Decision, onlySentence, said } from '../../../engine/findings/decision';
import { loneWrite, lostWrite } from '../../../engine/findings/disk-change';
import type { FoundRun } from '../../../engine/findings/found-run';
import { longPatience } from '../../../engine/findings/job';
import { lossNotes } from '../../../engine/findings/missing-rule';
import { reachOf, type Subject, subjectOf } from '../../../engine/findings/plan';
import { replayOf } from '../../../engine/findings/replay';
import { cardsText, ownCheckText, signsText } from '../../../engine/findings/words';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import { type StepIndex, stepIndex } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { checkDialogs, checkRoute } from '../../../state/page/checking';
import { chooseView } from '../../../state/page/chosen-view';
import { runsFor } from '../../../state/page/open-finding';
import { playRoute } from '../../../state/page/route';
import { usePresenting } from '../../../state/page/talk/presenting';
import { usePageStore } from '../../../state/page/use-page';
import { amendOrigin, decisionAsOrigin, type Offer, offerAndReturn, offers } from '../../../state/page/way-back';
import { sharedSteps } from '../../../state/player/branches/branches';
import type { PlayerStore } from '../../../state/player/contract';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { useProtocolName } from '../../../ui/caption/protocol-name';
import { Action } from './actions';
import type { Checker } from './checker-ports';
import { ProtocolChoice } from './protocol-choice';
import { RunList } from './run-list';
import { useDeciding, useDecision } from './use-decision';
import { useOpenFinding } from './use-open-finding';

/** The moment after which the outcome of the current run could no longer change. */
export function DecidedView({ checker }: { readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const own = usePlayer(({ entry }) => entry.protocol.id);
  const title = usePlayer((state) => state.title);
  const { variant } = useProtocolName();
  const isPresenting = usePresenting(({ isOn }) => isOn);
  const openExample = useExample(checker);
  const { entries: all } = checker.registry;
  const entries = all.filter(({ protocol: { id } }) => id === own || subjectOf(checker, id)?.model.stake);
  return (
    <>
      <div className="checker-head">
        <h1 tabIndex={-1}>{t('check.show.decided')}</h1>
        <span>{variant && t('decided.variant', { variant })}</span>
        <ProtocolChoice entries={entries} chosen={own} choose={openExample} isInline />
      </div>
      <p className="checker-reason" hidden={isPresenting}>
        {t('check.about.decided')}
        <br />
        {t('decided.run', { title })}
      </p>
      <ThisRun key={own} checker={checker} />
    </>
  );
}

function ThisRun({ checker }: { readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const trace = usePlayer(currentTrace);
  const { name } = useProtocolName();
  const decided = useDecision();
  const openExample = useExample(checker);
  // The page may have tried for a moment only.
  const [earlier] = useState(decided?.type === 'tooLarge' ? decided : null);
  const known = decided === earlier ? null : decided;
  const subject = subjectOf(checker, trace.setup.protocol);
  const count = trace.setup.processes.length;
  const obstacle = obstacleIn(trace, subject);
  const asked = known === null && obstacle === null ? trace : null;
  const { failure, count: seen } = useDeciding(checker.start, asked, longPatience);
  const state = obstacle ?? known?.type ?? 'running';
  const shown = (): ReactNode => {
    if (subject !== null && known?.type === 'decided')
      return <Moment decision={known} {...{ subject, trace, checker }} />;
    if (subject !== null && known?.type === 'split') return <Split split={known} {...{ subject, trace, checker }} />;
    if (subject !== null && state === 'refused') return <h2>{t(whyRefused(subject.model, trace.head.world) ?? '')}</h2>;
    if (failure !== null)
      return (
        <>
          <h2>{t('check.failure')}</h2>
          <p>{failure || t('check.failure.load')}</p>
        </>
      );
    return (
      <>
        <h2>
          {t(state === 'noModel' || state === 'running' ? `check.${state}` : `decided.${state}`, { count, name })}
        </h2>
        <p>
          {t(state === 'noModel' ? 'check.noModel.why' : `decided.${state}.why`, {
            ...longPatience,
            most: subject && mostProcesses(subject),
          })}
        </p>
        {state !== 'running' && subject?.model.stake && (
          <p className="checker-example">
            <Action id="decided.example" act={() => openExample(trace.setup.protocol)} isMain />
          </p>
        )}
        {state === 'running' && seen > 0 && <p>{t('decided.soFar', { count: seen })}</p>}
      </>
    );
  };
  return (
    <section className="checker-answer" data-state={state} data-testid="check-answer">
      {shown()}
    </section>
  );
}

/** No moment has decided this run, because its processes could still disagree. */
function Split({
  split: { by, outcome, other },
  subject: { entry },
  trace,
  checker,
}: Omit<MomentProps, 'decision'> & { readonly split: Extract<Decided, { readonly type: 'split' }> }): JSX.Element {
  const t = useWords();
  return (
    <>
      <h2>{t('decided.split')}</h2>
      <p>{t('decided.split.why', { name: nameIn(trace, by), outcome })}</p>
      <footer>
        <Otherwise {...{ entry, checker }} other={other} />
      </footer>
    </>
  );
}

interface OtherwiseProps extends Pick<Subject, 'entry'>, Pick<MomentProps, 'checker'> {
  readonly other: Decision['other'];
  /** It parts from the current run just before this step. */
  readonly decision?: Decision;
  readonly isMain?: boolean;
}

function Otherwise({ entry, other, decision, isMain = false, checker }: OtherwiseProps): ReactNode {
  const t = useWords();
  const { first, where } = usePageStore().getState();
  const play = useOpenFinding(checker);
  if (!other?.run) return null;
  const { run } = other;
  const id = 'decided.otherwise';
  const act = (): void => {
    const origin = { about: where.scenario, ...(decision && { point: run.steps - 1 }) };
    // A split has an alarm that tells its end.
    if (!decision?.step)
      return play({ found: { ...replayOf(entry, run), goal: {} }, title: t(id), isAlone: true, origin });
    play({ found: otherRun(entry, decision, run, t), title: t(id), origin });
    stopWithNote(first, stepIndex(decision.step - 1), t(said('parting', { outcome: decision.outcome })));
  };
  return <Action id={isMain ? 'decided.next' : id} {...{ act, isMain }} />;
}

/** The run that ends otherwise, with notes that say where it parts, what it loses and why that is safe. */
function otherRun(
  entry: Subject['entry'],
  { step, outcome, other }: Decision,
  run: FoundRun['run'],
  t: Translate,
): FoundRun {
  const replay = replayOf(entry, run);
  const losses = [lostWrite, loneWrite].flatMap((why) => lossNotes(entry, replay.trace, t, why));
  const notes = [
    { step: step - 1, text: t(said('parting', { outcome })) },
    ...losses.filter((each) => each.step >= step),
  ];
  return { ...replay, goal: {}, notes, answer: t(said('otherEnd', { outcome: other?.outcome ?? '', first: outcome })) };
}

/** Opens a run of a protocol that has an outcome, and asks again. */
export function useExample(checker: Checker): (protocol: string) => void {
  const t = useWords();
  const { first, navigate } = usePageStore().getState();
  const play = useOpenFinding(checker);
  return (protocol) => {
    const subject = subjectOf(checker, protocol);
    const run = subject && usualRun(subject.entry, subject.model);
    if (subject === null || run === null) return;
    play({ found: { ...replayOf(subject.entry, run), goal: {} }, title: t('decided.usual') });
    first.getState().pause();
    navigate(checkRoute(checkDialogs.decided));
  };
}

/** Why the search does not even start, or null. */
export function obstacleIn(
  trace: AnyTrace,
  subject: Subject | null,
): 'noModel' | 'refused' | 'unsafe' | 'broken' | 'open' | 'tooMany' | null {
  if (subject === null) return 'noModel';
  if (whyRefused(subject.model, trace.head.world) !== null) return 'refused';
  if (!canBeDecided(trace)) return trace.setup.rulesOff.length > 0 ? 'unsafe' : 'broken';
  if (!subject.model.stake?.(trace)) return 'open';
  return trace.setup.processes.length > mostProcesses(subject) ? 'tooMany' : null;
}

/** These searches begin late in a run, so they can afford one more process. */
const mostProcesses = (subject: Subject): number => reachOf(subject) + 1;

interface MomentProps {
  readonly decision: Decision;
  readonly subject: Subject;
  readonly trace: AnyTrace;
  readonly checker: Checker;
}

function Moment({ decision, subject, trace, checker }: MomentProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const page = usePageStore();
  const isPresenting = usePresenting(({ isOn }) => isOn);
  const { entry, model } = subject;
  const { step, other, bounds } = decision;
  const rows = useMemo(() => decidedRows(entry, trace, decision, t), [entry, trace, decision, t]);
  const asked = useMemo(() => at(trace.head.world.requests, model.stake?.(trace)?.request ?? -1), [model, trace]);
  const assumptions = useMemo(() => assumptionsOf(decision, trace, model), [decision, trace, model]);
  // A clicker presses the main button: first that of the step, and then that of the other run.
  const { scenario, isAtDecision, about, wasTold } = page.getState().where.origin ?? {};
  const wasThere = isAtDecision === true && scenario === player.getState().scenario && other?.run != null;
  const isOver = wasTold && about === player.getState().scenario;
  const goThere = (): void => {
    const { where, navigate } = page.getState();
    // The marks of the decision are on the time line.
    chooseView('time', player.getState().entry, 'named');
    navigate(playRoute, { origin: { ...decisionAsOrigin(where), point: decision.known } });
    const { says = '', because } = rows.find(({ kind }) => kind === 'act') ?? {};
    if (other !== null) stopWithNote(player, stepIndex(step - 1), t(said('still', { outcome: other.outcome })));
    stopWithNote(player, step, `${t(says)} ${t(because ?? onlySentence(decision, trace))}`.trim());
    // A clicker only goes forward, so a talk begins one step earlier.
    if (isPresenting && other !== null && step <= sharedSteps(player.getState()))
      player.getState().stopAt(instantOf(trace, stepIndex(step - 1)));
  };
  const save = (offer: Offer): void => {
    goThere();
    const title = t('decided.otherwise.from');
    const others = other?.run ? [{ found: otherRun(entry, decision, other.run, t), title }] : [];
    // Preparing a link must not move a talk on.
    amendOrigin(page, { isAtDecision: wasThere, sequels: runsFor(others, checker, player.getState()) });
    offerAndReturn(page, offer);
  };
  return (
    <>
      <h2>{t(onlySentence(decision, trace))}</h2>
      {decision.outcome === 'kept' && <strong>{ownCheckText(entry, 'safe', t)}</strong>}
      {asked && <p>{t('decided.request', { request: quoted(entry.dialect.writeRequest(asked.request)) })}</p>}
      <RunList rows={rows} names={trace.setup.processes.map(({ name }) => name)} isWhole />
      <small>
        {cardsText(entry, rows, t)} {signsText(entry, rows, t)}
      </small>
      <details className="checker-checked" open={!isPresenting}>
        <summary>{t('decided.bounds', { count: bounds.length })}</summary>
        <ul className="checker-small">
          {bounds.map((each) => (
            <li key={JSON.stringify(each)}>{t(limitsSentence({ model, bounds: each }, t))}</li>
          ))}
        </ul>
        <p>
          <small>{assumptions.map((each) => t(each)).join(' ')}</small>
        </p>
      </details>
      <footer data-next={!isOver || undefined} data-end={isOver ? t('check.end') : undefined}>
        <Otherwise {...{ entry, checker, other, decision }} isMain={wasThere} />
        {offers.map((offer) => (
          <Action key={offer} id={`find.${offer}`} act={() => save(offer)} />
        ))}
        <Action id="decided.go" act={goThere} isMain={!wasThere} />
      </footer>
    </>
  );
}

/** The story may have no sentence for this step. A note replaces the older one, but only the steps of a scenario can have notes. */
function stopWithNote(player: PlayerStore, step: StepIndex, text: string): void {
  const state = player.getState();
  const note = { at: instantOf(currentTrace(state), step), step, text: { en: text } };
  state.stopAt(note.at);
  if (step > sharedSteps(state)) return state.tell({ kind: 'info', id: 'story.plain', values: { text } });
  const others = state.notes.filter((each) => each.step !== step);
  player.setState({ notes: [...others, note].sort((a, b) => a.step - b.step) });
}
