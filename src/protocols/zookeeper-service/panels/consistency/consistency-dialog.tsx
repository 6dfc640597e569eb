import { type JSX, useMemo, useState } from 'react';
import { historyOfRun } from '../../../../engine/histories/history-of-run';
import { useWords } from '../../../../engine/i18n/use-words';
import { instant } from '../../../../engine/kernel/ids';
import type { Trace } from '../../../../engine/kernel/trace';
import { currentTrace } from '../../../../engine/runs/selectors';
import { useNavigate, useOpenDialog } from '../../../../state/page/use-page';
import { atViewPosition } from '../../../../state/player/position';
import { usePlayerStore } from '../../../../state/player/use-player';
import { Button } from '../../../../ui/controls';
import { Dialog } from '../../../../ui/controls/dialog';
import { barStyle, LanePicture } from '../../../../ui/history/lane-picture';
import { lanesOf, mostBars, type Placed } from '../../../../ui/history/lanes';
import { timeText } from '../../../../ui/panels/time-text';
import { RulesOffLine, usePlayedRules } from '../../../../ui/stage/rules-off';
import { accessesIn } from '../../explain/history/accesses';
import { verdictOn } from '../../explain/history/consistency';
import { operationsIn } from '../../explain/history/operations';
import type { Service } from '../../model/state';
import { serviceTrace } from '../service-run';
import { usePanelWords } from '../use-panel-words';
import { type Bar, type Bars, barsIn } from './bars';
import './consistency.css';

/** What all clients have read and written, and whether one order explains it. */
export function ConsistencyDialog(): JSX.Element {
  const say = usePanelWords();
  const player = usePlayerStore();
  const rules = usePlayedRules();
  const [trace] = useState(() => serviceTrace(currentTrace(atViewPosition(player.getState()))));
  return (
    <Dialog id="consistency" title={say('consistency')}>
      <RulesOffLine {...rules} />
      {trace === null ? null : <Verdict trace={trace} />}
    </Dialog>
  );
}

const mostStale = 20;

function Verdict({ trace }: { readonly trace: Trace<Service> }): JSX.Element {
  const say = usePanelWords();
  const t = useWords();
  const navigate = useNavigate();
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
        {shown.length < bars.length ? t('history.part', { shown: shown.length, count: bars.length }) : null}
      </p>
      <p>
        <Button onClick={() => navigate({ screen: 'history', text: historyOfRun(accessesIn(trace)) })}>
          {t('history.edit')}
        </Button>
      </p>
    </>
  );
}

function Picture({ bars, stale, lanes }: Bars & { readonly lanes: readonly string[] }): JSX.Element {
  const t = useWords();
  const layout = lanesOf(bars, lanes.length);
  const { placed } = layout;
  const placeOf = (bar: Bar): Placed<Bar> | undefined => placed.find(({ span }) => span === bar);
  const links = stale.flatMap(([read, write]) => {
    const [to, from] = [placeOf(read), placeOf(write)];
    return to === undefined || from === undefined ? [] : { from, to };
  });
  const tickText = (at: number): string =>
    t('zookeeper.service.panel.consistency.ms', { time: timeText(instant(Math.floor(at))).slice(0, -2) });
  return (
    <LanePicture names={lanes} lanes={layout} missed={links} sought={links[0]?.to.right ?? 0} timeText={tickText}>
      {placed.map((each) => (
        <BarButton key={`${each.row} ${each.left}`} {...each} stale={stale} lanes={lanes} />
      ))}
    </LanePicture>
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
      style={barStyle({ left, right, row })}
      aria-label={`${lanes[span.lane]} ${number || ''} ${span.text}`}
      onClick={go}
    >
      {number > 0 ? <b>{number}</b> : null} {span.text}
    </button>
  );
}
