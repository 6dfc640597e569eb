import { type JSX, useEffect, useMemo, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { instant } from '../../../../engine/kernel/ids';
import type { Trace } from '../../../../engine/kernel/trace';
import { currentTrace } from '../../../../engine/runs/selectors';
import { useOpenDialog } from '../../../../state/page/use-page';
import { usePlayerStore } from '../../../../state/player/use-player';
import { Modal } from '../../../../ui/modal/modal';
import { timeText } from '../../../../ui/panels/time-text';
import { RulesOffLine, usePlayedRules } from '../../../../ui/story/stage/rules-off';
import { verdictOn } from '../../explain/history/consistency';
import { operationsIn } from '../../explain/history/operations';
import type { Service } from '../../model/state';
import { serviceTrace } from '../service-run';
import { usePanelWords } from '../use-panel-words';
import { type Bar, type Bars, barsIn } from './bars';
import { lanesOf, type Placed } from './lanes';
import './consistency.css';

/** What all clients have read and written, and whether one order explains it. */
export function ConsistencyDialog(): JSX.Element {
  const say = usePanelWords();
  const player = usePlayerStore();
  const rules = usePlayedRules();
  const [trace] = useState(() => serviceTrace(currentTrace(player.getState())));
  return (
    <Modal id="consistency" title={say('consistency')}>
      <RulesOffLine {...rules} />
      {trace === null ? null : <Verdict trace={trace} />}
    </Modal>
  );
}

/** Nobody reads more. The verdict is still about all operations. */
const [mostBars, mostStale] = [300, 20];

function Verdict({ trace }: { readonly trace: Trace<Service> }): JSX.Element {
  const say = usePanelWords();
  const { bars, stale } = useMemo(() => barsIn(trace), [trace]);
  const verdict = useMemo(() => verdictOn(operationsIn(trace)), [trace]);
  if (bars.length === 0) return <p className="history-verdict">{say('consistency.empty')}</p>;
  const missed = stale[0]?.[1];
  const first = Math.max(
    0,
    Math.min(bars.length - mostBars, missed === undefined ? bars.length : bars.indexOf(missed)),
  );
  const shown = bars.slice(first, first + mostBars);
  const names = trace.setup.config.clients.map(({ name }) => name);
  const lanes = shown.some(({ client }) => client === null) ? [...names, say('consistency.servers')] : names;
  const unchecked = bars.filter(({ kind }) => kind === 'other').length;
  // More calls can spoil an order, but they cannot repair one.
  const isPartial = unchecked > 0 && (verdict === 'linearizable' || verdict === 'sequential');
  return (
    <>
      <p className="history-verdict" data-testid="verdict" data-verdict={verdict}>
        <strong>{say(`consistency.${verdict}${isPartial ? '.partly' : ''}`)}</strong>
        {say(`consistency.${verdict}.because`)} {isPartial ? say('consistency.unchecked', { count: unchecked }) : null}
      </p>
      <Picture bars={shown} stale={stale.slice(0, mostStale)} lanes={lanes} />
      {stale.length === 0 ? null : (
        <ol className="history-stale">
          {stale.slice(0, mostStale).map(([read, write]) => (
            <li key={read.from}>
              {say('consistency.stale', {
                ...{ client: read.client, read: read.text, write: write.text },
                ms: millisecondsOf(read.from - (write.to ?? write.from)),
              })}
            </li>
          ))}
        </ol>
      )}
      {stale.length > mostStale ? <p>{say('consistency.moreStale', { count: stale.length - mostStale })}</p> : null}
      <p className="hint">
        {say('consistency.key')}{' '}
        {shown.length < bars.length ? say('consistency.part', { shown: shown.length, count: bars.length }) : null}
      </p>
    </>
  );
}

/** In pixels. */
const [rowHeight, barHeight, axisHeight] = [44, 28, 26];
const topOf = (row: number): number => row * rowHeight + (rowHeight - barHeight) / 2;

function Picture({ bars, stale, lanes }: Bars & { readonly lanes: readonly string[] }): JSX.Element {
  const t = useWords();
  const { placed, rows, ticks, width } = lanesOf(bars, lanes.length);
  const height = rows.reduce((sum, count) => sum + count, 0) * rowHeight;
  const scroller = useRef<HTMLDivElement>(null);
  const placeOf = (bar: Bar): Placed<Bar> | undefined => placed.find(({ span }) => span === bar);
  const links = stale.flatMap(([read, write]) => {
    const [to, from] = [placeOf(read), placeOf(write)];
    return to === undefined || from === undefined ? [] : { from, to };
  });
  const firstStale = links[0]?.to.right ?? 0;
  useEffect(() => {
    // The dialog has no size until it is open.
    const frame = setTimeout(() => scroller.current?.scrollTo(firstStale + 24 - scroller.current.clientWidth, 0));
    return () => clearTimeout(frame);
  }, [firstStale]);
  return (
    <div className="history">
      <div className="history-names" aria-hidden="true">
        {lanes.map((name, i) => (
          <div key={name} style={{ height: (rows[i] ?? 1) * rowHeight }}>
            {name}
          </div>
        ))}
      </div>
      <div className="history-scroll" ref={scroller}>
        <svg width={width} height={height + axisHeight} aria-hidden="true">
          {lanes.map((name, i) => (
            <path key={name} d={`M0 ${rows.slice(0, i + 1).reduce((a, b) => a + b) * rowHeight - 0.5}H${width}`} />
          ))}
          {ticks.map(({ at, x }) => (
            <g key={at}>
              <path d={`M${x} 0V${height + 6}`} />
              <text x={x + 3} y={height + 17}>
                {t('zookeeper.panel.znodes.time', { time: timeText(instant(Math.floor(at))).slice(0, -2) })}
              </text>
            </g>
          ))}
          {links.map(({ from, to }) => (
            <path
              key={to.span.from}
              className="is-missed"
              d={`M${from.right} ${(from.row + 0.5) * rowHeight}h4V${(to.row + 0.5) * rowHeight}H${to.left}`}
            />
          ))}
        </svg>
        {placed.map((each) => (
          <BarButton key={`${each.row} ${each.left}`} {...each} stale={stale} lanes={lanes} />
        ))}
      </div>
    </div>
  );
}

/** A short gap keeps its digits, so that it does not read as 0. */
const millisecondsOf = (micros: number): number => Number((micros / 1000).toFixed(micros < 100 ? 3 : 1));

type BarProps = Placed<Bar> & Pick<Bars, 'stale'> & { readonly lanes: readonly string[] };

/** It goes to the moment of the answer. Its number is that of its sentence below the picture. */
function BarButton({ span, left, right, row, stale, lanes }: BarProps): JSX.Element {
  const player = usePlayerStore();
  const openDialog = useOpenDialog();
  const number = stale.findIndex((pair) => pair.includes(span)) + 1;
  const go = (): void => {
    openDialog(null);
    player.getState().stopAt(instant(Math.ceil(span.to ?? span.from)));
  };
  return (
    <button
      type="button"
      className={`is-${span.kind}${span.to === null ? ' is-open' : ''}${number > 0 ? ' is-marked' : ''}`}
      style={{ left, top: topOf(row), width: right - left, height: barHeight }}
      aria-label={`${lanes[span.lane]} ${number || ''} ${span.text}`}
      onClick={go}
    >
      {number > 0 ? <b>{number}</b> : null} {span.text}
    </button>
  );
}
