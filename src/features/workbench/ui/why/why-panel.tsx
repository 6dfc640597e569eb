import { type JSX, useMemo } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { callsIn } from '../../../../engine/kernel/code';
import type { Facts, ProtocolTypes, RuleId } from '../../../../engine/kernel/protocol';
import { actorOf } from '../../../../engine/kernel/run';
import { messageOf } from '../../../../engine/kernel/step-event';
import type { Step } from '../../../../engine/kernel/trace';
import { currentTrace, stepAtPlayhead, worldAtPlayhead, worldBefore } from '../../../../engine/runs/selectors';
import { callSentences } from '../../../../engine/story/call-text';
import { usePlayer } from '../../../../state/player/use-player';
import { useExplainer } from '../../../../ui/caption/explainer-context';
import { MessageFields } from '../../../../ui/panels/message-fields';
import { figureChanges } from '../inspector/figure-changes';
import { FieldTable } from '../inspector/state-table';
import { useFigure } from '../inspector/use-figure';
import { causesOf } from './cause-chain';
import { effectLines } from './effect-lines';
import { ComparedFacts, FactList } from './fact-list';
import { StepButton } from './step-button';
import './why.css';

/** Explains the step at the playhead: what happened, by which rule, what it changed, and which step caused it. */
export function WhyPanel(): JSX.Element {
  const t = useWords();
  const step = usePlayer(stepAtPlayhead);
  return (
    <section className="why" aria-label={t('why.title')} data-testid="why">
      {step === null ? <p>{t('why.start')}</p> : <Explained step={step} />}
    </section>
  );
}

/** A crash or a start changes everything, and a chain of causes can have thousands of steps. */
const [mostChanges, mostCauses] = [4, 12];

function Explained({ step }: { readonly step: Step<ProtocolTypes> }): JSX.Element {
  const t = useWords();
  const trace = usePlayer(currentTrace);
  const { portrait } = usePlayer((state) => state.entry);
  const [headline, ...told] = useMemo(() => portrait.narrate(trace, step), [portrait, trace, step]);
  // What has started a timer is not the reason why it matters that it ends.
  const isTimer = step.occurrence.type === 'event' && step.occurrence.event.kind === 'timer';
  const [reason, others] = isTimer ? [told[0], told.slice(1)] : [undefined, told];
  const [cause, ...earlier] = useMemo(() => causesOf(trace.steps, step.index), [trace, step]);
  const before = useFigure(actorOf(step), usePlayer(worldBefore));
  const after = useFigure(actorOf(step), usePlayer(worldAtPlayhead));
  const changes = after === null ? [] : figureChanges(before, after);
  const [rule, ...rules] = trace.setup.code ? [] : step.effects.filter((effect) => effect.type === 'because');
  const effects = effectLines(step.effects, { t, portrait, setup: trace.setup });
  const { otherwise } = useExplainer();
  const instead = useMemo(
    () => rule && otherwise?.(trace, step, rule.rule, rule.facts),
    [otherwise, trace, step, rule],
  );
  const message = messageOf(step);
  const far = earlier.length > mostCauses ? [...earlier.slice(0, mostCauses - 1), ...earlier.slice(-1)] : earlier;
  return (
    <>
      <h3>{headline === undefined ? '' : t(headline)}</h3>
      {message === null ? null : <MessageFields message={message} />}
      {reason === undefined ? null : <p>{t(reason)}</p>}
      {rule === undefined ? null : <Rule {...rule} />}
      {callsIn(step).map((call) => (
        <p key={JSON.stringify(call.input)}>
          {callSentences(call)
            .map((sentence) => t(sentence))
            .join(' ')}
        </p>
      ))}
      {cause === undefined ? null : (
        <p>
          {t(isTimer ? 'why.timer' : 'why.cause')} <StepButton step={cause} />
        </p>
      )}
      <FieldTable rows={changes.slice(0, mostChanges)} />
      <details>
        <summary>{t('why.more')}</summary>
        {rule === undefined ? null : <FactList facts={rule.facts} />}
        {instead ? (
          <p>
            <b>{t('why.otherwise')}</b> {t(instead)}
          </p>
        ) : null}
        {others.map((said) => (
          <p key={said.id}>{t(said)}</p>
        ))}
        {rules.map((each, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the reasons of a step never change, and one rule may fire twice
          <Rule key={i} {...each} />
        ))}
        <FieldTable rows={changes.slice(mostChanges)} />
        {effects.length === 0 ? null : <h4>{t('why.asked')}</h4>}
        <ul>
          {effects.map((line, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the effects of a step never change
            <li key={i}>{line}</li>
          ))}
        </ul>
        {far.length === 0 ? null : <h4>{t('why.causes')}</h4>}
        {far.map((each) => (
          <StepButton key={each.index} step={each} />
        ))}
      </details>
    </>
  );
}

/** A rule that decided: its text, the values that it compared, and its source. */
function Rule({ rule, facts }: { readonly rule: RuleId; readonly facts: Facts }): JSX.Element {
  const t = useWords();
  const { protocol, portrait } = usePlayer((state) => state.entry);
  return (
    <>
      <p>{t(`${portrait.catalogue}.rule.${rule}`, facts)}</p>
      <ComparedFacts facts={facts} />
      <p className="why-source">{protocol.rules.find(({ id }) => id === rule)?.source}</p>
    </>
  );
}
