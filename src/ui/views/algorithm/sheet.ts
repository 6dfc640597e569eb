import type { Algorithm, Handling, Line, Outcome, Program, Value } from '../../../engine/contract/algorithm';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Translate } from '../../../engine/i18n/translator';
import { type Call, type Code, callsIn } from '../../../engine/kernel/code';
import { actorOf, rewind } from '../../../engine/kernel/run';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { valueText } from '../../../engine/story/call-text';
import { handlingsFrom } from '../../../engine/story/handling';
import { decidingRow, listingsOf, type Row, takesEffect } from '../../../engine/story/listing';
import { fieldsOfMessage } from '../../../engine/story/message-fields';
import type { AnyStep, LinePlace } from './steps';

/** What the view says about one step, in the user's language. */
export interface Sheet {
  readonly title: string;
  readonly source: string;
  readonly event: Table;
  readonly process: Table;
  readonly rows: readonly SheetRow[];
}

export interface Table {
  readonly title: string;
  readonly fields: readonly Field[];
}
export interface Field {
  readonly name: string;
  readonly value: string;
  readonly isLit: boolean;
}

export interface SheetRow {
  /** A heading begins another handler of the same step, and a note says why there is no code. `own` is a line of the user's function. */
  readonly look: 'lit' | 'ran' | 'skipped' | 'heading' | 'note' | 'own';
  /** The rule that the user can write in place of this line. */
  readonly writable?: string | undefined;
  readonly pieces: readonly Piece[];
  readonly depth: number;
  readonly value: string;
  readonly place: LinePlace | null;
}
export interface Piece {
  readonly text: string;
  readonly isStruck: boolean;
}

interface Source {
  readonly algorithm: Algorithm;
  readonly entry: ProtocolEntry;
  readonly trace: AnyTrace;
  readonly t: Translate;
}

export const textOf = (value: Value, t: Translate): string => (typeof value === 'object' ? t(value) : String(value));

/** `wanted` is lit instead of the deciding line, if it takes effect. */
export function sheetOf(source: Source, step: AnyStep | null, wanted?: Line): Sheet {
  const { algorithm, trace, t } = source;
  const [read] = step === null ? [] : handlingsFrom(trace, step.index);
  const handling = read?.[1];
  const listings = handling ? listingsOf(algorithm, handling) : [];
  const program = step !== null && listings.length === 0 && algorithm.programAt?.(rewind(trace, step.index));
  if (program) return programSheet(source, program, handling?.self === program.process ? handling : null);
  if (!handling) return withoutCode(source, step);
  const { code } = trace.setup;
  const calls = callsIn(handling);
  const call = calls.find(({ differs }) => differs) ?? calls.at(-1);
  const lit =
    listings.flatMap(({ rows }) => rows).find(({ line }) => call?.differs && line.writable === call.rule) ??
    listings.flatMap(({ rows }) => rows).find((row) => row.line === wanted && takesEffect(row)) ??
    decidingRow(listings);
  const cited = listings.find(({ rows }) => rows.some((row) => row === lit)) ?? listings[0];
  const name = nameIn(trace, handling.self);
  const titles = listings.map(({ handler }) => t(`${algorithm.catalogue}.${handler.id}`));
  const light = (field: Omit<Field, 'isLit'>): Field => ({
    ...field,
    isLit: lit?.line.uses?.includes(field.name) === true,
  });
  const noHandler = algorithm.leavesOut ? `${algorithm.catalogue}.${algorithm.leavesOut}` : 'algorithm.ignored';
  const event = eventOf(source, handling);
  const rows = listings.flatMap(({ handler, rows }, i) => [
    ...(i === 0 ? [] : [prose('heading', titles[i] ?? '')]),
    ...rows.flatMap((row) => {
      const shipped: SheetRow = {
        look: row === lit ? 'lit' : row.outcome === null ? 'skipped' : 'ran',
        writable: writableIn(source.entry, row.line),
        pieces: piecesOf(algorithm, row, t),
        depth: row.depth,
        value: row.outcome === null ? '' : outcomeText(row.outcome, t),
        place: { handler, line: row.line },
      };
      return code && code.rule === row.line.writable ? ownRows(source, shipped, code, call) : shipped;
    }),
  ]);
  return {
    title: titles[0] === undefined ? name : t('algorithm.title', { name, handler: titles[0] }),
    source:
      code && code.rule === lit?.line.writable
        ? t('own-rule.code')
        : textOf(lit?.line.source ?? cited?.handler.source ?? '', t),
    event: { title: event.title, fields: event.fields.map(light) },
    process: { title: name, fields: variablesOf(source, handling).map(light) },
    rows: rows.length > 0 ? rows : [prose('note', t(noHandler, { name }))],
  };
}

/** Variants share lines, but not all of them take code. */
export const writableIn = ({ protocol, replaced }: ProtocolEntry, { writable }: Line): string | undefined =>
  (replaced?.protocol ?? protocol).writable?.rules.find((rule) => rule === writable);

export const ownLineId = ({ portrait }: ProtocolEntry, { rule }: Code): string =>
  `${portrait.catalogue}.own.${rule}.line`;

const deepestIndent = 6;

/** The line as a call with its answer, and below it the user's function. */
function ownRows({ entry, t }: Source, row: SheetRow, code: Code, call: Call | undefined): readonly SheetRow[] {
  const pieces = [{ text: t(ownLineId(entry, code)), isStruck: false }];
  const lines = code.source
    .replaceAll('\t', '  ')
    .split('\n')
    .filter((line) => line.trim() !== '');
  return [
    { ...row, pieces, value: call ? valueText(call.yours) : '' },
    ...lines.map((line) => ({
      ...prose('own', line.trim()),
      depth: row.depth + 1 + Math.min(deepestIndent, line.search(/\S/) / 2),
    })),
  ];
}

/** The text of a line. If its rule is off, the part between tildes is struck out, or else all of it. */
export function piecesOf({ catalogue }: Algorithm, { line, isStruck }: Row, t: Translate): readonly Piece[] {
  const parts = t(`${catalogue}.${line.id}`).split('~');
  return parts
    .map((text, i) => ({ text, isStruck: isStruck && (parts.length === 1 || i % 2 === 1) }))
    .filter(({ text }) => text !== '');
}

function outcomeText({ value, holds }: Outcome, t: Translate): string {
  if (holds === undefined) return textOf(value ?? '✓', t);
  const answer = t(holds ? 'algorithm.yes' : 'algorithm.no');
  return value === undefined ? answer : t('algorithm.answered', { value: textOf(value, t), answer });
}

const prose = (look: 'heading' | 'note' | 'own', text: string): SheetRow => ({
  look,
  pieces: [{ text, isStruck: false }],
  depth: 0,
  value: '',
  place: null,
});

/** A program with its current line. It has an event only if the step is one of its own process. */
function programSheet(source: Source, program: Program, handling: Handling | null): Sheet {
  const { trace, t } = source;
  const event = handling === null ? { title: '', fields: [] } : eventOf(source, handling);
  return {
    title: t(program.title),
    source: t('algorithm.line', { line: program.at + 1, count: program.lines.length }),
    event: { title: event.title, fields: event.fields.map((field) => ({ ...field, isLit: false })) },
    process: {
      title: nameIn(trace, program.process),
      fields: program.variables.map(({ name, value, isUsed }) => ({ name, value, isLit: isUsed })),
    },
    rows: program.lines.map((line, i) => ({
      look: i === program.at ? 'lit' : 'ran',
      pieces: [{ text: line.trim(), isStruck: false }],
      depth: Math.min(deepestIndent, Math.max(0, line.search(/\S/)) / 2),
      value: i === program.at ? t(program.status) : '',
      place: null,
    })),
  };
}

function withoutCode({ entry, trace, t }: Source, step: AnyStep | null): Sheet {
  const empty = { title: '', fields: [] };
  const actor = step && actorOf(step);
  const notes =
    step === null ? ['algorithm.noStep'] : [...entry.portrait.narrate(trace, step).slice(0, 1), 'algorithm.noCode'];
  const rows = notes.map((note) => prose('note', t(note)));
  return { title: actor === null ? '' : nameIn(trace, actor), source: '', event: empty, process: empty, rows };
}

type Fields = readonly Omit<Field, 'isLit'>[];

function eventOf(
  { entry, trace, t }: Source,
  { event }: Handling,
): { readonly title: string; readonly fields: Fields } {
  if (event === null) return { title: t('algorithm.event.start'), fields: [] };
  switch (event.kind) {
    case 'message': {
      const message = entry.portrait.message(event.message, trace.setup).name;
      const title = t('algorithm.event.message', { message, from: nameIn(trace, event.from) });
      return { title, fields: fieldsOfMessage(entry, event.message, trace.setup) };
    }
    case 'timer':
      return { title: t('algorithm.event.timer'), fields: [{ name: event.timer, value: '' }] };
    case 'request':
      return {
        title: t('algorithm.event.request'),
        fields: [{ name: entry.portrait.request(event.request), value: '' }],
      };
    case 'synced':
      return { title: t('algorithm.event.synced'), fields: [] };
    case 'connection':
      return {
        title: t(`algorithm.event.${event.type}`, { peer: nameIn(trace, event.peer) }),
        fields: [{ name: event.channel, value: '' }],
      };
  }
}

/** With narrow spaces, a list of numbers looks like one number. */
const spread = (text: string): string => text.replace(/([\d–]) (?=[\d–]|\S+:\d)/g, '$1\u00a0 ');

/** Both values of a list or of a longer variable do not fit. */
const longestChange = 14;

/** The variables after the step. A short one that has changed also has its old value, which the conditions have read. */
function variablesOf({ algorithm, t }: Source, { before, after, setup }: Handling): Fields {
  const earlier = algorithm.variables(before, setup);
  return Object.entries(algorithm.variables(after, setup)).map(([name, value]) => {
    const is = textOf(value, t);
    const was = textOf(earlier[name] ?? value, t);
    const change = `${was} → ${is}`;
    return {
      name,
      value: was === is || change.length > longestChange || (was + is).includes(' ') ? spread(is) : change,
    };
  });
}
