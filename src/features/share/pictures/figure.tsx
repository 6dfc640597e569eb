import type { JSX } from 'react';
import type { Translate } from '../../../engine/i18n/translator';
import { stepIndex } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import type { RulesOfRun } from '../../../engine/story/rules-off';
import type { ViewName } from '../../../engine/story/view-facts';
import type { StepRange } from '../../../engine/trace-formats/step-range';
import type { PlayerState } from '../../../state/player/contract';
import { toldRun } from '../../../state/player/story/told-run';
import { loadPrintedView } from '../../../ui/band/load-printed-view';
import { measure } from '../../../ui/layout/measures';
import { PrintedStage } from '../../../ui/page/printed-stage';
import { RulesOffBanner, useBanner } from '../../../ui/stage/rules-off';
import { MessageFigure, MessageKey } from '../../../ui/views/messages/message-figure';
import { loadExchange, messageRows } from '../../../ui/views/messages/message-rows';
import { PrintedTime } from '../../../ui/views/time/printed-time';

/** The room for the views of one moment. It is ample, so that little is folded. Cropping removes the rest. */
const rooms = {
  states: { width: 1280, height: 720 },
  algorithm: { width: 1400, height: 2400 },
  logs: { width: 1280, height: 1200 },
  znodes: { width: 1280, height: 2400 },
} as const;

export interface FigureWish {
  readonly figure: ViewName | 'cards';
  /** Only Time and Messages show a range. The others show the playhead. */
  readonly range: StepRange;
  readonly isBlank: boolean;
  readonly t: Translate;
}

/** A row holds a ballot of Paxos, and is still legible if it fills a slide. */
const rowWidth = 1360;

/** The drawings that make the figure of one view, or of the cards, or why there are none. The protocol must offer that view. */
export async function figureOf(
  state: PlayerState,
  { figure, range, isBlank, t }: FigureWish,
  signal: AbortSignal,
): Promise<readonly JSX.Element[] | 'tooLong' | 'noMessages'> {
  const { entry, title, playhead, language } = state;
  const [run, trace] = [toldRun(state), currentTrace(state)];
  const moment = { run, trace, entry, now: playhead };
  // The stage has its own banner.
  if (figure === 'cards') return [<PrintedStage key="cards" {...moment} title={title} />];
  const banner = <RulesOff key="rules" portrait={entry.portrait} setup={trace.setup} />;
  if (figure === 'time') {
    const [from, to] = [instantOf(trace, stepIndex(range.from - 1)), instantOf(trace, stepIndex(range.to))];
    return [banner, <PrintedTime key="view" run={run} trace={trace} from={from} to={to} />];
  }
  if (figure === 'messages') {
    const rows = messageRows(await loadExchange(moment, range, signal), range, { width: rowWidth, isBlank, t });
    if (rows === null) return 'tooLong';
    if (rows.length === 0) return 'noMessages';
    const diagram = { rows, families: entry.portrait.families, hasLabels: !isBlank };
    return [banner, <MessageFigure key="view" {...diagram} />, <MessageKey key="key" {...diagram} />];
  }
  const View = await loadPrintedView(figure, entry, language, () => state);
  return [banner, <View key="view" {...moment} {...rooms[figure]} />];
}

const bannerRoom = { ...measure({ width: 1440, height: 900 }, false), width: 1000, margin: 0 };

/** A figure of a broken protocol must not pass for the real one. If all rules are on, this has no height. */
function RulesOff(run: RulesOfRun): JSX.Element {
  const banner = useBanner(run, bannerRoom);
  return (
    <svg role="presentation" viewBox={`0 0 ${banner.width} ${banner.height}`}>
      <RulesOffBanner banner={banner} top={0} />
    </svg>
  );
}
