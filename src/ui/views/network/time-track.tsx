import { type CSSProperties, type JSX, type KeyboardEvent, type PointerEvent, useRef } from 'react';
import type { Ends } from '../../../engine/contract/time-settings';
import { useWords } from '../../../engine/i18n/use-words';
import { endOf, type Grip, type Move, moved, type Ruler, wantedByKey } from './ruler';
import { inMs, nameOf, type Slider, timeText, valueText } from './sliders';
import './time-track.css';

export interface TimeTrackProps {
  readonly slider: Slider;
  readonly ruler: Ruler;
  readonly isEditable: boolean;
  /** The element that explains it. */
  readonly hintId: string;
  /** Null takes the move back. */
  move(move: Move | null): void;
  release(value: Ends): void;
}

interface Drag {
  readonly pointer: number;
  readonly grip: Grip;
  /** The slider before the drag. */
  readonly from: Slider;
  /** From the pointer to the end that it moves, as a share of the ruler. */
  readonly offset: number;
}

/** How near a press must be to take a knob, in heights of the knob. */
const reach = { mouse: 0.65, finger: 1.1 };

/** Further right, a value has no room after its slider. */
const lastValue = { range: 0.8, single: 0.91 };

/** A slider on the ruler. A knob moves one end, and the rest of the track moves both. */
export function TimeTrack({ slider, ruler, isEditable, hintId, move, release }: TimeTrackProps): JSX.Element {
  const t = useWords();
  const drag = useRef<Drag | null>(null);
  /** The value that the release of the pointer or the key starts. */
  const pending = useRef<Ends | null>(null);
  const [low = 0, high = 0] = inMs(slider).map((ms) => ruler(ms));
  const grips: readonly Grip[] = slider.isRange ? ['low', 'high'] : ['both'];

  const moveTo = (from: Slider, grip: Grip, wanted: number): void => {
    const next = moved(from, grip, wanted, ruler);
    pending.current = next.value;
    move(next);
  };
  const follow = (event: PointerEvent): void => {
    if (drag.current?.pointer !== event.pointerId) return;
    const { from, grip, offset } = drag.current;
    moveTo(from, grip, ruler.invert(shareAt(event) + offset) / from.msPerUnit);
  };
  const press = (event: PointerEvent<HTMLElement>): void => {
    if (event.button !== 0 || drag.current !== null) return;
    const [track, share] = [event.currentTarget, shareAt(event)];
    const knobs = [...track.querySelectorAll<HTMLElement>('[role=slider]')];
    const size = (knobs[0]?.offsetHeight ?? 0) / track.offsetWidth;
    const near = share > (low + high) / 2 ? high : low;
    const isFinger = event.pointerType === 'touch';
    const isOnKnob = Math.abs(share - near) <= size * reach[isFinger ? 'finger' : 'mouse'];
    // A finger cannot choose between knobs that touch.
    const takesEnd = isOnKnob && slider.isRange && !(isFinger && high - low < 1.2 * size);
    const grip = takesEnd ? (share > (low + high) / 2 ? 'high' : 'low') : 'both';
    const held = isOnKnob || (share > low && share < high) ? share : (low + high) / 2;
    drag.current = { pointer: event.pointerId, grip, from: slider, offset: endOf([low, high], grip) - held };
    track.setPointerCapture(event.pointerId);
    knobs.at(grip === 'high' ? -1 : 0)?.focus({ preventScroll: true });
    if (held !== share) follow(event);
  };
  const end = (isKept: boolean): void => {
    const value = pending.current;
    [drag.current, pending.current] = [null, null];
    if (value !== null) isKept ? release(value) : move(null);
  };
  const pressKey = (event: KeyboardEvent, grip: Grip): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const held = event.shiftKey ? 'both' : grip;
    const wanted = drag.current === null ? wantedByKey(slider, held, event.key, ruler) : null;
    if (wanted !== null) moveTo(slider, held, wanted);
    else if (event.key === 'Escape' && pending.current !== null) end(false);
    else return;
    event.preventDefault();
  };
  const endKeys = (): void => void (drag.current === null && end(true));

  const pointing = isEditable && {
    onPointerDown: press,
    onPointerMove: follow,
    onPointerUp: () => end(true),
    onPointerCancel: () => end(false),
    // Otherwise the press would take the focus from the knob.
    onMouseDown: (event: { preventDefault(): void }) => event.preventDefault(),
  };
  const name = nameOf(slider, t);
  const needed = ruler(slider.neededMs ?? 0);
  const hasRoom = Math.max(high, needed) <= lastValue[slider.isRange ? 'range' : 'single'];
  const place = { '--low': low, '--high': high, '--needed': needed } as CSSProperties;
  return (
    <div className="network-track" style={place} {...pointing}>
      {slider.neededMs !== undefined && (
        <div className="network-shade" aria-hidden="true">
          <span>{t('network.tooShort')}</span>
        </div>
      )}
      <div className="network-bar" />
      {grips.map((grip) => (
        <div
          key={grip}
          role="slider"
          tabIndex={0}
          className="network-knob"
          data-grip={grip}
          aria-label={grip === 'both' ? name : t(`network.${grip}`, { name })}
          aria-valuemin={slider.limits.from}
          aria-valuemax={slider.limits.to}
          aria-valuenow={endOf(slider.value, grip)}
          aria-valuetext={slider.isRange ? timeText(endOf(slider.value, grip)) : valueText(slider, t)}
          aria-readonly={!isEditable}
          aria-describedby={hintId}
          onKeyDown={isEditable ? (event) => pressKey(event, grip) : undefined}
          onKeyUp={endKeys}
          onBlur={endKeys}
        />
      ))}
      {hasRoom && (
        <span className="network-value" aria-hidden="true">
          {timeText(...inMs(slider))}
        </span>
      )}
    </div>
  );
}

function shareAt({ currentTarget, clientX }: PointerEvent): number {
  const { left, width } = currentTarget.getBoundingClientRect();
  return (clientX - left) / width;
}
