import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { type Arrow, type Box, type MessageScene, sizes } from '../../../engine/messages/scene-types';
import { textWidth } from '../../../engine/text/text-width';
import type { FigureDrawings, FigureRequest } from '../../layout/printed-view';
import { baseline, LanesDrawing, MessageRow, namesWidth } from './message-row';
import { loadExchange, messageRows } from './message-rows';

/** A row holds a ballot of Paxos, and is still legible if it fills a slide. */
const rowWidth = 1360;

export async function loadFigure({ trace, entry, range, isBlank, t, signal }: FigureRequest): Promise<FigureDrawings> {
  const rows = messageRows(await loadExchange({ trace, entry }, range, signal), range, { width: rowWidth, isBlank, t });
  if (rows === null) return 'tooLong';
  if (rows.length === 0) return 'noMessages';
  const diagram = { rows, families: entry.portrait.families, hasLabels: !isBlank };
  return [<MessageFigure key="view" {...diagram} />, <MessageKey key="key" {...diagram} />];
}

interface MessageFigureProps {
  readonly rows: readonly MessageScene[];
  readonly families: readonly string[];
  readonly hasLabels: boolean;
}

const rowGap = 24;
/** For the dot of an arrow that goes on in the next row. */
const dotRoom = 4;
/** A program that ignores the font of the file would take Arial Bold for more, which overflows the boxes. */
const fontWeight = 500;

/** Rows below each other, with a line between them. */
export function MessageFigure({ rows, ...look }: MessageFigureProps): JSX.Element {
  const width = Math.max(...rows.map(({ lanes, right }) => namesWidth(lanes) + right + dotRoom));
  const topOf = (count: number): number => rows.slice(0, count).reduce((sum, { height }) => sum + height + rowGap, 0);
  return (
    <svg role="presentation" viewBox={`0 0 ${width} ${topOf(rows.length) - rowGap}`}>
      {rows.map((scene, i) => (
        <g key={topOf(i)} transform={`translate(0 ${topOf(i)})`}>
          {i > 0 && <path d={`M0 ${-rowGap / 4}H${width}`} stroke="var(--ink-dim)" strokeWidth={0.8} />}
          <MessageRow scene={{ ...scene, right: scene.right + dotRoom }} fontWeight={fontWeight} {...look} />
        </g>
      ))}
    </svg>
  );
}

const sample = { width: 36, height: 16, gap: 10 };
const keyHeight = 24;

/** Explains the signs that these rows have. On paper, nobody can point at an arrow to ask. */
export function MessageKey({ rows, ...look }: MessageFigureProps): JSX.Element {
  const t = useWords();
  let right = 2;
  const entries = samplesIn(rows, look.hasLabels).map(({ name, scene }) => {
    const [left, text] = [right, t(`export.key.${name}`)];
    right += sample.width + textWidth(text, sizes.fontSize) + 4 * sample.gap;
    return (
      <g key={name} transform={`translate(${left} ${keyHeight / 2})`}>
        <LanesDrawing scene={scene} boxHeight={sample.height} {...look} />
        <text x={sample.width + sample.gap} y={baseline} fontSize={sizes.fontSize} fill="var(--ink-2)">
          {text}
        </text>
      </g>
    );
  });
  return (
    <svg role="presentation" viewBox={`0 0 ${right} ${entries.length > 0 ? keyHeight : 0}`}>
      {entries}
    </svg>
  );
}

const emptyScene: MessageScene = {
  left: 0,
  right: sample.width,
  height: keyHeight,
  lanes: [],
  lines: [],
  breaks: [],
  arrows: [],
  boxes: [],
};

/** The first of each kind of sign, in small. */
function samplesIn(
  rows: readonly MessageScene[],
  hasLabels: boolean,
): readonly { name: string; scene: MessageScene }[] {
  const arrow = (fate: Arrow['fate']): MessageScene | undefined => {
    const found = rows.flatMap(({ arrows }) => arrows).find((each) => each.fate === fate);
    return found && { ...emptyScene, arrows: [{ ...found, isRefusal: false, x1: 0, y1: 0, x2: sample.width, y2: 0 }] };
  };
  const box = (isSample: (box: Box) => boolean): MessageScene | undefined => {
    const found = rows.flatMap(({ boxes }) => boxes).find(isSample);
    return found && { ...emptyScene, boxes: [{ ...found, x: 0, y: 0, width: sample.width, text: '', fullText: '' }] };
  };
  const samples = {
    lost: arrow('lost'),
    ignored: arrow('ignored'),
    flying: arrow('flying'),
    continued: box(({ kind }) => kind === 'continued'),
    refusal: box(({ kind, isRefusal }) => hasLabels && kind === 'message' && isRefusal),
    outcome: box(({ kind }) => !hasLabels && kind === 'waiting'),
  };
  return Object.entries(samples).flatMap(([name, scene]) => (scene ? [{ name, scene }] : []));
}
