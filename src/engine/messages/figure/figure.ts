import type { Translate } from '../../i18n/translator';
import type { Sentence } from '../../kernel/sentence';
import type { Diagram } from '../diagram/diagram';
import type { DrawnRow } from '../diagram/drawing';
import { evenColumns, type LaneMembers } from '../diagram/lanes';
import type { StagePaints } from '../diagram/stage-paints';
import { type Heading, stillDiagramInParts } from '../diagram/still-diagram';
import type { Exchange } from '../exchange-types';

/** Positions of steps, including both ends. */
export interface Steps {
  readonly from: number;
  readonly to: number;
}

export interface FigureOptions extends Steps {
  readonly lanes: readonly LaneMembers[];
  readonly showsAll: boolean;
  readonly paints: StagePaints;
  readonly t: Translate;
  /** The diagram is wider if its lanes do not fit. */
  readonly width: number;
  /** They can reach beyond the steps of the figure. */
  readonly chapters?: readonly (Steps & { readonly title: Sentence | null })[];
  /** Labels have room to write, and chapters have numbers, because their names tell what happens. */
  readonly isExam?: boolean;
}

/** The still diagram of a range of steps. */
export interface Figure extends FigureOptions {
  readonly diagram: Diagram;
}

/** The limit for paper: some thirty pages. */
export const mostRows = 1000;

export function* figureInParts(exchange: Exchange, options: FigureOptions): Generator<void, Figure> {
  const { lanes, width, showsAll, t, from, to, isExam = false } = options;
  const diagram = yield* stillDiagramInParts(
    exchange,
    { ...evenColumns(lanes, width), showsAll, t },
    { from, to, headings: headingsOf(options), hasRoomToWrite: isExam },
  );
  return { ...options, diagram };
}

export const isEvent = ({ type }: DrawnRow): boolean => type !== 'heading' && type !== 'wait';

function headingsOf({ chapters = [], isExam, t, ...range }: FigureOptions): readonly Heading[] {
  return chapters
    .map(({ title, from, to }) => ({ title, from: Math.max(from, range.from), to: Math.min(to, range.to) }))
    .filter(({ from, to }) => from <= to)
    .map(({ title, from, to }) => ({
      step: from,
      text: (number: number): string => {
        const name = isExam || title === null ? t('messages.figure.part', { number }) : t(title);
        return t('messages.figure.chapter', { name, from: from + 1, to: to + 1, count: to - from + 1 });
      },
    }));
}
