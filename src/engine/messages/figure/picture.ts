import { type RulesOfRun, rulesOffText } from '../../story/rules-off';
import { wrap } from '../../text/wrap';
import { draw } from '../diagram/draw';
import type { Drawing, DrawOptions, Sign, Target } from '../diagram/drawing';
import type { LaneMembers } from '../diagram/lanes';
import { type Paint, type Shape, sizes } from '../diagram/shapes';
import { type Figure, isEvent } from './figure';
import { drawKey, type Strip } from './key';
import { givesAway, type LabelFacts, withGiveaways } from './label-facts';
import { drawTable, type Table } from './table';

/** The labels that an exam leaves out, by their `blankKey`. */
export type Blanks = 'all' | readonly string[];

export const hasAnyBlank = (blanks: Blanks): boolean => blanks === 'all' || blanks.length > 0;

export interface PictureOptions {
  readonly title: string;
  readonly rules: RulesOfRun;
  /** Only for a figure with `isExam`. */
  readonly blanks?: Blanks;
  readonly isSolution?: boolean;
  readonly facts?: LabelFacts;
  /** The state before its first step. */
  readonly start?: Table;
}

export interface Label extends Target {
  readonly blankKey: string;
}

/** A figure in one piece, for a file and its preview: the head, the names, the diagram and the key. */
export interface Picture {
  readonly figure: Figure;
  readonly title: string;
  readonly start: Table;
  readonly facts: LabelFacts;
  /** The title, the rules that are off, and the starting state. */
  readonly head: Strip;
  readonly key: Strip;
  readonly look: Look;
  /** All that can become a blank, in reading order. */
  readonly labels: readonly Label[];
  readonly isEmpty: boolean;
}

type Look = Omit<DrawOptions, 'top' | 'bottom'>;

/** It fits the text of an A4 page unscaled, up to ten lanes. */
export const pictureWidth = (lanes: readonly LaneMembers[]): number => 64 * Math.max(10, lanes.length);

export function* pictureInParts(figure: Figure, options: PictureOptions): Generator<void, Picture> {
  const { diagram, paints, t, isExam } = figure;
  const { blanks = [], isSolution = false, facts = new Map(), start = [] } = options;
  const keys = yield* blankKeysOf(figure);
  const offered = new Set([...keys].filter((key) => !facts.get(key)?.isGiven));
  const chosen = withGiveaways(facts, blanks === 'all' ? [...offered] : blanks.filter((key) => offered.has(key)));
  const numbers = new Map([...keys].filter((key) => chosen.has(key)).map((key, i) => [key, i + 1]));
  const look = { paints, isSolution, blanks: numbers };
  const labels: Label[] = [];
  const used = new Set<Sign>();
  let isEmpty = true;
  for (const { rows } of drawInParts(figure, look)) {
    labels.push(...labelsIn(rows).filter(({ blankKey }) => offered.has(blankKey) || numbers.has(blankKey)));
    for (const sign of rows.flatMap(({ signs }) => signs)) used.add(sign);
    isEmpty &&= !rows.some(isEvent);
    yield;
  }
  const neutralTitle = t(isExam && isSolution ? 'messages.figure.solution' : 'messages.figure.title');
  const title = isExam ? neutralTitle : options.title || neutralTitle;
  const rulesOff = rulesOffText(options.rules, t);
  // The wording of a rule can hold an answer.
  const warning = rulesOff !== '' && isExam && !isSolution ? t('messages.figure.changedRules') : rulesOff;
  const head = drawHead({ title, warning, start }, diagram.width);
  return { figure, title, start, facts, head, key: drawKey(used, diagram.width, t), look, labels, isEmpty };
}

/** The blanks after a click on a label. To restore one is also to restore those that it would give away. */
export function toggleBlank({ labels, facts }: Picture, blanks: Blanks, key: string): Blanks {
  const chosen = blanks === 'all' ? [...new Set(labels.map(({ blankKey }) => blankKey))] : blanks;
  const others = chosen.filter((each) => each !== key && !givesAway(facts.get(key), facts.get(each)?.stated));
  return others.length < chosen.length ? others : [...chosen, key];
}

/** In reading order. An exam gives the requests, so a message with the same words cannot be a blank. */
function* blankKeysOf(figure: Figure): Generator<void, ReadonlySet<string>> {
  const texts = new Map<string, string>();
  const given = new Set<string>();
  for (const { rows } of drawInParts(figure, {})) {
    for (const { blankKey, text } of labelsIn(rows)) texts.set(blankKey, text);
    for (const { kind, blankKey, text } of rows.flatMap(({ targets }) => targets))
      if (kind === 'mark' && blankKey === null) given.add(text);
    yield;
  }
  return new Set([...texts].filter(([, text]) => !given.has(text)).map(([key]) => key));
}

const partHeight = 100 * sizes.rowHeight;

/** The whole diagram from the top. Each row is in exactly one part. */
export function* drawInParts({ diagram }: Figure, look: Look): Generator<Drawing> {
  for (let top = 0; top < diagram.height; top += partHeight) {
    const bottom = Math.min(top + partHeight, diagram.height);
    const { behind, rows } = draw(diagram, { ...look, top, bottom });
    yield { behind, rows: rows.filter((row) => row.top >= top && row.top < bottom) };
  }
}

const isLabel = (target: Target): target is Label => target.kind !== 'arrow' && target.blankKey !== null;

const labelsIn = (rows: Drawing['rows']): readonly Label[] =>
  rows.flatMap(({ targets }) => targets.filter(isLabel).sort((a, b) => a.x - b.x));

const titleSize = 17;

function drawHead(
  { title, warning, start }: Pick<Picture, 'title' | 'start'> & { readonly warning: string },
  width: number,
): Strip {
  const shapes: Shape[] = [];
  let y = 0;
  const write = (whole: string, size: number, fill: Paint): void => {
    // Bold letters need more room.
    for (const text of wrap(whole.replace(/\s+/g, ' '), { room: 0.94 * width, font: size, most: 4 })) {
      shapes.push({ type: 'text', x: 0, y: y + size, text, size, fill, anchor: 'start', isBold: true });
      y += size + 5;
    }
  };
  write(title, titleSize, 'ink');
  write(warning, sizes.fontSize, 'bad');
  const table = drawTable(start, width);
  const below = start.length === 0 ? [] : [{ x: 0, y: y + 6, shapes: table.shapes }];
  return { groups: [{ x: 0, y: 0, shapes }, ...below], height: y + 6 + table.height };
}
