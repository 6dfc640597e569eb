import { type D3DragEvent, drag } from 'd3-drag';
import { select } from 'd3-selection';
import { type JSX, type KeyboardEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import { isReadOnly, type Operation } from '../../engine/histories/operation';
import { callText } from '../../engine/histories/write-history';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import { type Bar, type Grip, type HistoryLayout, movedTo } from './history-layout';
import { barStyle } from './lane-picture';
import { unitsPerEm } from './lanes';

/** What the user can do to a history in its picture. */
export interface Editing {
  change?(operation: Operation): void;
  choose?(operation: Operation): void;
  /** A new operation of the same client. */
  add?(neighbour: Operation, from: number): void;
}

interface OperationBarProps {
  readonly bar: Bar;
  readonly layout: HistoryLayout;
  readonly isMarked: boolean;
  readonly editing: Editing | undefined;
}

type Dragging = D3DragEvent<HTMLButtonElement, unknown, unknown>;

/** Shorter movements are clicks. In pixels. */
const slack = 4;

/** The history changes when the bar is dropped. Otherwise the axis would move under the pointer. */
export function OperationBar({ bar, layout, isMarked, editing }: OperationBarProps): JSX.Element {
  const t = useWords();
  const { operation } = bar.span;
  const element = useRef<HTMLButtonElement>(null);
  const [dragged, setDragged] = useState<Operation | null>(null);
  const begin = useEffectEvent((press: Dragging, button: HTMLButtonElement) => {
    const grip: Grip = press.sourceEvent.target.dataset.grip ?? 'whole';
    const scale = unitsPerEm / Number.parseFloat(getComputedStyle(button).fontSize);
    const start = layout.placeAt(timeOf(operation, grip));
    const movedBy = ({ x }: Dragging): Operation =>
      movedTo(operation, grip, layout.timeAt(start + (x - press.x) * scale));
    press.on('drag', (move: Dragging) => setDragged(movedBy(move)));
    press.on('end', (move: Dragging) => {
      setDragged(null);
      if (Math.abs(move.x - press.x) > slack) editing?.change?.(movedBy(move));
    });
  });
  const isEditable = editing?.change !== undefined;
  useEffect(() => {
    const { current: button } = element;
    if (button === null || !isEditable) return;
    const gesture = drag<HTMLButtonElement, unknown>().clickDistance(slack);
    select(button).call(gesture.on('start', (press: Dragging) => begin(press, button)));
    return () => void select(button).on('.drag', null);
  }, [isEditable]);
  const nudge = (event: KeyboardEvent): void => {
    const way = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (way === undefined || editing?.change === undefined) return;
    event.preventDefault();
    const grip = event.shiftKey ? 'end' : 'whole';
    editing.change(movedTo(operation, grip, timeOf(operation, grip) + way * layout.timeStep));
  };
  const place = dragged && {
    left: layout.placeAt(dragged.from),
    right: dragged.to === null ? bar.right : layout.placeAt(dragged.to),
  };
  return (
    <button
      ref={element}
      type="button"
      className={`is-${isReadOnly(operation) ? 'read' : 'write'}${operation.to === null ? ' is-open' : ''}${isMarked ? ' is-marked' : ''}`}
      style={barStyle({ ...bar, ...place })}
      aria-label={`${operation.line}: ${describeOperation(operation, t)}`}
      aria-disabled={editing === undefined}
      onClick={() => editing?.choose?.(operation)}
      onKeyDown={nudge}
    >
      {isMarked ? <b>{operation.line}</b> : <small>{operation.line}</small>} {callText(operation)}
      {isEditable && <span data-grip="start" />}
      {isEditable && operation.to !== null && <span data-grip="end" />}
    </button>
  );
}

/** It begins with the text of the bar, which voice control listens for. A screen reader would skip the dots of `2..3`. */
function describeOperation(operation: Operation, t: Translate): string {
  const { client, from, to, isUntimed } = operation;
  const call = `${callText(operation)}, ${client}`;
  if (isUntimed) return call;
  return t('history.bar', { call, from: String(from), to: String(to ?? 'open') });
}

const timeOf = ({ from, to }: Operation, grip: Grip): number => (grip === 'end' ? (to ?? from) : from);
