import { type ClipboardEvent, type CSSProperties, type JSX, type KeyboardEvent, useState } from 'react';
import type { LogSyntax } from '../../engine/contract/start-board';
import { useWords } from '../../engine/i18n/use-words';
import { withText } from '../../engine/runs/start/edits';
import { paste } from '../../engine/runs/start/paste';
import type { ReadSeat } from '../../engine/runs/start/read-start';
import { readRows } from '../../engine/text/typed-rows';
import { verbatim } from '../controls';
import { eraColour } from '../stage/era-colour';
import { remarkId, remarksAt } from './remarks';
import type { BoardProps } from './start-cards';

type LogsProps = BoardProps & { readonly log: LogSyntax };

/** A longer log shows this many entries, and its last one. */
const mostCells = 40;
const widestCell = 12;

/** One line of text for each log, drawn as its cells. */
export function StartLogs(props: LogsProps): JSX.Element {
  const t = useWords();
  const { log } = props;
  const seats = props.seats.filter(({ group }) => group?.hasLog);
  const shown = seats.flatMap(({ entries }) => entries.slice(0, mostCells));
  const columns = Math.min(mostCells, Math.max(5, ...seats.map(({ entries }) => entries.length)));
  const indexes = log.most === 1 ? [] : Array.from({ length: columns }, (_, i) => i + 1);
  const letters = Math.min(widestCell, Math.max(1, ...shown.map(({ length }) => length)));
  return (
    <div className="start-logs" style={{ '--letters': letters } as CSSProperties}>
      <div className="start-indexes" aria-hidden="true">
        <b>{t(log.label)}</b>
        <span className="start-cells">
          {indexes.map((index) => (
            <span key={index}>{index}</span>
          ))}
        </span>
      </div>
      {seats.map((seat, position) => (
        <LogLine
          key={seat.key}
          {...props}
          seat={seat}
          position={position}
          hasExample={position === 0 && shown.length === 0}
        />
      ))}
    </div>
  );
}

interface LogLineProps extends LogsProps {
  readonly seat: ReadSeat;
  readonly position: number;
  readonly hasExample: boolean;
}

function LogLine({
  log,
  seat,
  position,
  hasExample,
  remarks,
  drafts: { draft, type, apply },
}: LogLineProps): JSX.Element {
  const t = useWords();
  const [isFocused, setFocused] = useState(false);
  const { name, entries } = seat;
  const text = seat.texts[log.key] ?? '';
  const marks = remarksAt(remarks, name, log.key);
  const pasteRows = (event: ClipboardEvent): void => {
    const pasted = event.clipboardData.getData('text/plain');
    if (!isTable(pasted)) return;
    event.preventDefault();
    apply(paste(draft, pasted, position));
  };
  return (
    <label className="start-log" data-stopped={seat.isStopped}>
      <b>{name}</b>
      {isFocused ? (
        <TypedCells text={text} entries={entries} marks={marks} />
      ) : (
        <Cells entries={entries} marks={marks} />
      )}
      <input
        {...verbatim}
        value={text}
        placeholder={hasExample ? t('builder.example', { example: log.example }) : undefined}
        title={[...new Set(marks.values())].slice(0, 3).join('\n') || undefined}
        enterKeyHint="next"
        aria-label={t('builder.logOf', { name })}
        aria-invalid={marks.size > 0}
        aria-describedby={remarkId}
        onChange={({ target }) => type(withText(draft, seat, log.key, target.value))}
        onPaste={pasteRows}
        onKeyDown={moveBetweenLines}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
      />
    </label>
  );
}

/** Anything else is a piece of one log, and goes to the caret. */
function isTable(pasted: string): boolean {
  if (/[\t\r\n]/.test(pasted.trim())) return true;
  const { rows } = readRows(pasted.slice(0, 1000));
  return rows.length > 1 || rows.some(({ name, words }) => name !== '' && words.length > 0);
}

/** Enter goes to the next line, as in any text. It does not end the editing. */
function moveBetweenLines(event: KeyboardEvent<HTMLInputElement>): void {
  if (!['Enter', 'ArrowDown', 'ArrowUp'].includes(event.key)) return;
  event.preventDefault();
  const line = event.currentTarget.parentElement;
  (event.key === 'ArrowUp' ? line?.previousElementSibling : line?.nextElementSibling)?.querySelector('input')?.focus();
}

interface CellsProps {
  readonly entries: readonly string[];
  readonly marks: ReturnType<typeof remarksAt>;
}

const Cells = ({ entries, marks }: CellsProps): JSX.Element => (
  <span className="start-cells" aria-hidden="true">
    {entries.slice(0, mostCells).map((entry, i) => cell(entry, i, marks.has(i + 1)))}
    {entries.length > mostCells && `… ${entries.at(-1)}`}
  </span>
);

/** It lies exactly below the invisible text of the field, so that the caret moves through the cells. */
function TypedCells({ text, entries, marks }: CellsProps & { readonly text: string }): JSX.Element {
  const pieces = text.split(/(\S+)/);
  const isWordAnEntry = pieces.length === 2 * entries.length + 1;
  return (
    <span className="start-typed" aria-hidden="true">
      {pieces.map((piece, i) => (i % 2 === 0 ? piece : cell(piece, i, isWordAnEntry && marks.has((i + 1) / 2))))}
    </span>
  );
}

/** An entry begins with its era. */
const cell = (entry: string, key: number, isMarked: boolean): JSX.Element => (
  <span
    key={key}
    data-marked={isMarked}
    style={{ '--era': eraColour(Number.parseInt(entry, 10) || 0) } as CSSProperties}
  >
    {entry}
  </span>
);
