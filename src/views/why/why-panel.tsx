import { type JSX, useMemo } from 'react';
import { useWords } from '../../i18n/use-words';
import type { ProtocolTypes } from '../../kernel/protocol';
import { actorOf } from '../../kernel/run';
import type { Step } from '../../kernel/trace';
import { processOf } from '../../kernel/world';
import { currentTrace, stepAtPlayhead, worldAtPlayhead, worldBefore } from '../../player/selectors';
import { usePlayer } from '../../player/use-player';
import { type FieldRow, figureChanges } from '../inspector/figure-changes';
import { StateRow } from '../inspector/state-table';
import { causesOf } from './cause-chain';
import { EffectList } from './effect-list';
import { Rule, RuleDetails } from './rule';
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
  const changes = useChanges(step);
  const [rule, ...rules] = step.effects.filter((effect) => effect.type === 'because');
  const table = (rows: readonly FieldRow[]): JSX.Element => (
    <table>
      <tbody>
        {rows.map((row) => (
          <StateRow key={row.key} row={row} />
        ))}
      </tbody>
    </table>
  );
  const far = earlier.length > mostCauses ? [...earlier.slice(0, mostCauses - 1), ...earlier.slice(-1)] : earlier;
  return (
    <>
      <h3>{headline === undefined ? '' : t(headline)}</h3>
      {reason === undefined ? null : <p>{t(reason)}</p>}
      {rule === undefined ? null : <Rule {...rule} />}
      {cause === undefined ? null : (
        <p>
          {t(isTimer ? 'why.timer' : 'why.cause')} <StepButton step={cause} />
        </p>
      )}
      {changes.length === 0 ? null : table(changes.slice(0, mostChanges))}
      <details>
        <summary>{t('why.more')}</summary>
        {rule === undefined ? null : <RuleDetails step={step} {...rule} />}
        {others.map((said) => (
          <p key={said.id}>{t(said)}</p>
        ))}
        {rules.map((each, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the reasons of a step never change, and one rule may fire twice
          <Rule key={i} {...each} />
        ))}
        {changes.length > mostChanges ? table(changes.slice(mostChanges)) : null}
        <EffectList effects={step.effects} />
        {far.length === 0 ? null : <h4>{t('why.causes')}</h4>}
        {far.map((each) => (
          <StepButton key={each.index} step={each} />
        ))}
      </details>
    </>
  );
}

function useChanges(step: Step<ProtocolTypes>): readonly FieldRow[] {
  const world = usePlayer(worldAtPlayhead);
  const before = usePlayer(worldBefore);
  const { portrait } = usePlayer((state) => state.entry);
  return useMemo(() => {
    const actor = actorOf(step);
    const process = actor === null ? undefined : processOf(world, actor);
    const earlier = actor === null || before === null ? undefined : processOf(before, actor);
    if (process === undefined || earlier === undefined || before === null) return [];
    return figureChanges(portrait.process(earlier, before), portrait.process(process, world));
  }, [step, world, before, portrait]);
}
