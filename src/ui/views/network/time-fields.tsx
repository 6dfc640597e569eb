import { type FocusEvent, Fragment, type JSX, type KeyboardEvent, useState } from 'react';
import type { Ends } from '../../../engine/contract/time-settings';
import { useWords } from '../../../engine/i18n/use-words';
import { Input, verbatim } from '../../controls/field';
import { inMs, nameOf, numberText, type Slider, timeText, unitOf } from './sliders';
import { readTyped, type Typed } from './typed-time';

interface TimeFieldsProps {
  readonly slider: Slider;
  readonly isEditable: boolean;
  readonly hintId: string;
  readonly isWrong: boolean;
  /** Null takes the complaint back. */
  complain(error: string | null): void;
  enter(value: Ends): void;
}

const untouched: Typed = [null, null];

/** The value of a slider as numbers. They count on Enter, or when the focus leaves both. */
export function TimeFields({ slider, isEditable, hintId, isWrong, complain, enter }: TimeFieldsProps): JSX.Element {
  const t = useWords();
  const [typed, setTyped] = useState(untouched);
  const [name, unit] = [nameOf(slider, t), unitOf(slider, slider.value[0], t)];
  const submit = (): void => {
    if (typed === untouched) return;
    const read = readTyped(slider, typed, t);
    if (!read.ok) return complain(read.error);
    setTyped(untouched);
    enter(read.value);
  };
  const leave = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    if (currentTarget.parentElement?.contains(relatedTarget)) return;
    submit();
    // The fields must not go on showing a value that the cluster does not have.
    setTyped(untouched);
  };
  const pressKey = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && !event.nativeEvent.isComposing) submit();
    if (event.key !== 'Escape' || typed === untouched) return;
    event.preventDefault();
    setTyped(untouched);
    complain(null);
  };
  return (
    <div className="network-fields">
      {(slider.isRange ? ([0, 1] as const) : ([0] as const)).map((end) => (
        <Fragment key={end}>
          {end === 1 && <span aria-hidden="true">–</span>}
          <Input
            {...verbatim}
            inputMode={slider.limits.isWhole ? 'numeric' : 'decimal'}
            enterKeyHint="done"
            value={typed[end] ?? numberText(slider.value[end])}
            readOnly={!isEditable}
            aria-label={t('network.inUnit', {
              name: slider.isRange ? t(end === 0 ? 'network.low' : 'network.high', { name }) : name,
              unit: unitOf(slider, 2, t),
            })}
            aria-invalid={isWrong && typed[end] !== null}
            aria-describedby={hintId}
            onFocus={({ currentTarget }) => isEditable && currentTarget.select()}
            onChange={({ target }) => setTyped(end === 0 ? [target.value, typed[1]] : [typed[0], target.value])}
            onKeyDown={pressKey}
            onBlur={leave}
          />
        </Fragment>
      ))}
      <span className="network-unit" aria-hidden="true">
        {slider.unit === 'ticks' ? `${unit} = ${timeText(...inMs(slider))}` : unit}
      </span>
    </div>
  );
}
