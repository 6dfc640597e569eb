import { type JSX, useMemo } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { durationText } from '../../../../engine/text/duration-text';
import { Button, Select } from '../../../../ui/controls';
import {
  afterRepair,
  type FaultName,
  type FaultRun,
  untilRepair,
  type VariantName,
} from '../../explain/faults/fault-run';
import { type Lane, lanesOf, type Span } from '../../explain/faults/lanes';
import { outcomeOf, type Result } from '../../explain/faults/outcome';
import { toldText } from './deed-text';
import { OutcomeIcon } from './outcome-icon';

interface ResultRowProps {
  readonly result: (Result & { readonly run: FaultRun }) | null;
  readonly fault: FaultName;
  readonly variant: VariantName;
  readonly variants: readonly VariantName[];
  chooseVariant(variant: VariantName): void;
  watch(): void;
}

/** How one protocol copes with the fault: the result, the reason, and what each participant does from then on. */
export function ResultRow(props: ResultRowProps): JSX.Element | null {
  const { result, fault, variant, variants, chooseVariant, watch } = props;
  const t = useWords();
  const shown = useMemo(
    () => result && { ...result, lanes: lanesOf(result.run), outcome: outcomeOf(result.run) },
    [result],
  );
  if (shown === null) return null;
  const { run, says, because, lanes, outcome } = shown;
  const protocol = t(`atomic-commit.name.${run.trace.protocol.id}`);
  return (
    <section className="compare-result" data-outcome={outcome} data-testid={`result-${variant}`}>
      <div className="compare-says">
        <p className="compare-variant">
          <strong>{protocol}</strong>{' '}
          <Select
            aria-label={t('atomic-commit.panel.compare.variant', { protocol })}
            value={variant}
            values={variants}
            say={(each) => t(`atomic-commit.variant.${each}`)}
            choose={chooseVariant}
          />
        </p>
        <h2>{t(says.id, says.values)}</h2>
        <p className="compare-reason">{because === null ? null : t(because.id, because.values)}</p>
        <Button className="compare-watch" onClick={watch}>
          {t('atomic-commit.panel.compare.watch')}
        </Button>
      </div>
      <div className="compare-lanes">
        <span className="compare-fault">{t(`atomic-commit.panel.compare.${fault}`)}</span>
        {run.isRepaired ? (
          <span className="compare-repair" style={{ left: `${(100 * untilRepair) / whole}%` }}>
            <span className="compare-repair-name">{t(`atomic-commit.panel.compare.${fault}.repair`)}</span>
          </span>
        ) : null}
        <ul data-lanes={lanes.length}>
          {lanes.map((lane) => (
            <LaneRow key={lane.name} lane={lane} />
          ))}
        </ul>
      </div>
    </section>
  );
}

const whole = untilRepair + afterRepair;
/** Even a short span has room for its icon, also on a phone. */
const narrowest = 0.05;
/** Spans with a smaller share show only their icon. */
const roomForText = 0.2;
/** The last span says how the run ends, so it always has room for its text. */
const latestStart = 0.76;

const isDecision = (state: Span['state']): boolean => state === 'commit' || state === 'abort';

function LaneRow({ lane }: { readonly lane: Lane }): JSX.Element {
  const t = useWords();
  const { name, spans } = lane;
  const widths = widthsOf(spans);
  const longest = widths.indexOf(Math.max(...widths));
  return (
    <li>
      <span className="compare-name">{name}</span>
      {spans.map(({ state, from }, i) => {
        const what = t(`atomic-commit.panel.compare.span.${state}`);
        const isLate = i === longest && from > 0 && isDecision(state);
        return (
          <span key={from} className={`compare-span is-${state}`} style={{ flexGrow: widths[i] }}>
            {state === 'free' ? null : <OutcomeIcon sign={state} />}
            <span className={(widths[i] ?? 0) < roomForText ? 'visually-hidden' : undefined}>
              {isLate ? t('atomic-commit.panel.compare.after', { deed: what, time: durationText(from) }) : what}
            </span>
            {i === longest && name !== 'C' ? <span className="compare-told">{toldText(t, lane)}</span> : null}
          </span>
        );
      })}
    </li>
  );
}

/** The share of each span in its lane. Later spans move, so that all stay visible. */
function widthsOf(spans: readonly Span[]): readonly number[] {
  const starts: number[] = [];
  for (const { from } of spans)
    starts.push(Math.max(Math.min(from / whole, latestStart), (starts.at(-1) ?? -narrowest) + narrowest));
  return starts.map((start, i) => (starts[i + 1] ?? 1) - start);
}
