import { type CSSProperties, type JSX, useId, useMemo, useState } from 'react';
import type { Ends, Network } from '../../../engine/contract/time-settings';
import { useWords } from '../../../engine/i18n/use-words';
import { usePair } from '../../../state/page/use-page';
import type { ViewProps } from '../../layout/box';
import { useLeastText } from '../use-least-text';
import { fitIn } from './fit';
import { NetworkChoices } from './network-choices';
import { type Move, type Ruler, rulerOf, ticksOf } from './ruler';
import { hintOf, isTooShort, mostTelling, nameOf, slidersOf, timeText } from './sliders';
import { TimeFields } from './time-fields';
import { TimeTrack } from './time-track';
import { useNetwork } from './use-network';
import './network.css';

interface Complaint {
  readonly key: string;
  readonly text: string;
  /** It is about this network, and ends with it. */
  readonly about: Network;
}

/** The latency, the disks and the timeouts on one logarithmic ruler. A change starts a new cluster. */
export function NetworkView({ box, isEditable: isOnPlay = false }: ViewProps): JSX.Element {
  const t = useWords();
  const hintId = useId();
  const isEditable = !usePair((pair) => pair !== null) && isOnPlay;
  const { cluster, running, shown, isOpening, preview, start } = useNetwork();
  // The ruler must not stretch under a moving slider.
  const ruler = useMemo(() => rulerOf(slidersOf(cluster, running)), [cluster, running]);
  const [pointed, setPointed] = useState<string | null>(null);
  const [focused, setFocused] = useState<string | null>(null);
  const [complaint, setComplaint] = useState<Complaint | null>(null);

  const sliders = slidersOf(cluster, shown);
  const { room, textSize, isLow } = fitIn(
    box,
    useLeastText(box),
    sliders.length + (cluster.entry.sizing?.times.diskSwitch ? 1 : 0),
  );
  const error = complaint?.about === running ? complaint : null;
  const active = sliders.find(({ key }) => key === (pointed ?? focused));
  // While the user changes the network or the disks, the news is what that does to the timeouts.
  const explained = active?.group === 'protocol' ? active : mostTelling(sliders);
  const startNew = (network: Network): void => {
    setComplaint(null);
    start(network);
  };
  const note = !isEditable ? 'readOnly' : shown.loss > 0 ? 'withLoss' : 'restarts';
  return (
    <div
      className="network"
      style={{ '--network-text': textSize } as CSSProperties}
      aria-busy={isOpening}
      data-room={room}
      data-low={isLow || undefined}
      data-editable={isEditable || undefined}
      data-testid="network"
    >
      <NetworkChoices
        entry={cluster.entry}
        network={shown}
        isEditable={isEditable}
        isCramped={room !== 'wide'}
        start={startNew}
      />
      <div className="network-sliders">
        <Lines ruler={ruler} />
        {sliders.map((slider) => {
          const { key } = slider;
          const complain = (text: string | null): void =>
            setComplaint(text === null ? null : { key, text, about: running });
          const enter = (value: Ends): void => startNew(slider.withValue(value));
          const move = (next: Move | null): void => {
            preview(next && slider.withValue(next.value));
            complain(next?.conflict ? t(next.conflict) : null);
          };
          const common = { slider, isEditable, hintId };
          return (
            <fieldset
              key={key}
              className="network-row"
              aria-label={nameOf(slider, t)}
              data-group={slider.group}
              data-short={isTooShort(slider) || undefined}
              data-explained={slider === explained || undefined}
              data-testid={`slider-${key}`}
              onPointerEnter={({ pointerType }) => pointerType === 'mouse' && setPointed(key)}
              onPointerLeave={() => setPointed(null)}
              onFocus={() => {
                setFocused(key);
                setPointed(null);
              }}
              onBlur={() => setFocused(null)}
            >
              <span className="network-name" title={hintOf(slider, t)[0]} aria-hidden="true">
                {nameOf(slider, t)}
              </span>
              <TimeFields {...common} isWrong={error?.key === key} complain={complain} enter={enter} />
              <TimeTrack {...common} ruler={ruler} move={move} release={(value) => start(slider.withValue(value))} />
            </fieldset>
          );
        })}
      </div>
      <div className="network-foot">
        <Axis ruler={ruler} />
        <p id={hintId} className="network-hint" data-testid="network-hint">
          <span role="alert">{error?.text}</span>
          {error === null && explained && (
            <>
              {hintOf(explained, t).map((text, i) =>
                i === 0 ? <span key="why">{text} </span> : <strong key="so">{text} </strong>,
              )}
              {!isTooShort(explained) && <span className="network-note">{t(`network.${note}`)}</span>}
            </>
          )}
        </p>
      </div>
    </div>
  );
}

const leftOf = (ruler: Ruler, ms: number): CSSProperties => ({ left: `${100 * ruler(ms)}%` });

const Lines = ({ ruler }: { readonly ruler: Ruler }): JSX.Element => (
  <div className="network-lines">
    {ticksOf(ruler).map(({ ms, isMajor }) => isMajor && <i key={ms} style={leftOf(ruler, ms)} />)}
  </div>
);

const Axis = ({ ruler }: { readonly ruler: Ruler }): JSX.Element => (
  <div className="network-axis" aria-hidden="true">
    {ticksOf(ruler).map(({ ms, isMajor }) => (
      <i key={ms} style={leftOf(ruler, ms)}>
        {isMajor && <span>{timeText(ms)}</span>}
      </i>
    ))}
  </div>
);
