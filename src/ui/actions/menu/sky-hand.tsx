import {
  type CSSProperties,
  type JSX,
  type KeyboardEvent,
  use,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { MessageId } from '../../../engine/kernel/ids';
import { findInFlight } from '../../../engine/kernel/intervene';
import type { Sentence } from '../../../engine/kernel/sentence';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { asDrawn, messageLabel } from '../../../engine/story/message-label';
import { prefersCalm } from '../../../state/page/prefers-calm';
import type { PlayerState } from '../../../state/player/contract';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { returnsFocus } from '../../controls/return-focus';
import { late } from '../../late/late';
import type { Measures } from '../../layout/measures';
import { Cuts, signIn } from '../../stage/cuts';
import type { Flight, Sky } from '../../stage/flights';
import { heldIn } from '../../stage/held';
import { Mark } from '../../stage/mark';
import { IsAsking } from '../../stage/ring';
import { shownInstant } from '../../stage/use-flight';
import type { Point } from '../../stage/ways';
import type { AnyAct } from './menu-items';
import type { Pull } from './pull';
import { nearest, type Target, targetsOf, targetWidth } from './targets';
import { barAt, barTop, useDeeds } from './use-deeds';
import { usePull } from './use-pull';
import { holdTime } from './use-still-time';
import './menu.css';

const SkyMenu = late(async () => (await import('./sky-menu')).SkyMenu);

export interface SkyHandProps {
  readonly flights: readonly Flight[];
  readonly sky: Sky;
  readonly losses: readonly Point[];
}

const placeIn = (state: PlayerState, target: Target | undefined): Point =>
  target?.placeAt(shownInstant(state, prefersCalm())) ?? { x: 0, y: 0 };

/**
 * Draws the cuts, and lets the user take any message in the sky. One button stands on the current message. It moves with the up and down
 * arrows, and to the message under the pointer.
 */
export function SkyHand({ flights, sky, losses }: SkyHandProps): JSX.Element {
  const { row, world, measures, size } = sky;
  const held = heldIn(sky);
  // An open question takes no acts, so its messages only show their names.
  const isAsking = use(IsAsking);
  const mode = isAsking ? ' names-only' : '';
  const t = useWords();
  const player = usePlayerStore();
  const { offer, perform } = useDeeds();
  const button = useRef<HTMLButtonElement>(null);
  const [current, setCurrent] = useState<MessageId | null>(null);
  const [menu, setMenu] = useState<Element | null>(null);
  const [cut, setCut] = useState<Element | null>(null);
  const [lastX, setLastX] = useState(0);
  const targets = targetsOf(flights, held, world.now);
  const target = targets.find(({ id }) => id === current) ?? targets[0];
  const { item, name, isStream } = useMessage(world, target);
  const hasStreams = usePlayer(({ entry }) => Object.values(entry.protocol.channels).includes('stream'));
  const atCut = t(hasStreams ? 'story.sky.whyHeld' : 'story.sky.whyLost');
  // The message would arrive while the user reads it.
  const isReading = menu !== null && item !== null;
  useEffect(() => (isReading ? holdTime(player) : undefined), [isReading, player]);

  const act = (deed: AnyAct): void => {
    setLastX((cut && signIn(row)) ?? placeIn(player.getState(), target).x);
    perform(deed);
    close();
  };
  const open = (): void => {
    if (target === undefined || button.current === null) return;
    button.current.focus();
    if (isAsking) return;
    player.getState().select({ type: 'message', id: target.id });
    setMenu(button.current);
  };
  const close = (): void => {
    setMenu(null);
    setCut(null);
  };
  const { pulling, handlers } = usePull({
    width: measures.width,
    canDrag: !isAsking,
    find: (at) => nearest(targets, at, shownInstant(player.getState(), prefersCalm()), size),
    point: ({ id }) => menu === null && setCurrent(id),
    finish: ({ pull, target: { id: message } }) => pull !== null && act({ ...pull, message }),
    click: open,
  });
  useLayoutEffect(() => {
    const follow = (state: PlayerState): void => {
      const { x, y } = placeIn(state, target);
      button.current?.style.setProperty('--x', x.toFixed(0));
      button.current?.style.setProperty('--y', y.toFixed(0));
    };
    follow(player.getState());
    return player.subscribe(follow);
  });
  // The outline goes around the whole label.
  const length = Math.max(size, target ? targetWidth(target, size) : 0);
  const goOn = (event: KeyboardEvent): void => {
    const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (by === 0 || target === undefined) return;
    event.preventDefault();
    setCurrent(targets.at((targets.indexOf(target) + by) % targets.length)?.id ?? null);
    // A screen reader reads the new name only if the focus moves. React draws the new button at the end of this event.
    queueMicrotask(() => button.current?.focus());
  };
  return (
    <>
      <svg className="story-stage" viewBox={`0 0 ${measures.width} ${measures.height}`} aria-hidden="true">
        <Cuts {...{ held, losses, sky }} />
      </svg>
      <div className="sky-hand" {...handlers}>
        <div className={`sky-ground${mode}`} style={groundIn(measures)} />
        {target !== undefined && (
          <button
            key={target.id}
            ref={button}
            type="button"
            className={`sky-current${mode}`}
            style={{ '--size': size, '--length': length, '--room': measures.width } as CSSProperties}
            aria-label={name}
            aria-haspopup={isAsking ? undefined : 'dialog'}
            aria-expanded={isAsking ? undefined : menu !== null}
            onKeyDown={goOn}
            data-testid="sky-message"
          />
        )}
      </div>
      {row.cuts.length > 0 && (
        <button
          ref={returnsFocus}
          type="button"
          className="sky-sign"
          style={{ '--x': signIn(row), '--y': measures.sky.top } as CSSProperties}
          title={atCut}
          onClick={({ currentTarget }) => setCut(currentTarget)}
          data-testid="held"
        />
      )}
      {cut !== null && <SkyMenu title={atCut} message={null} anchor={cut} perform={act} close={close} />}
      {pulling !== null && (
        <div className="sky-pull" style={barAt(pulling.at.x, pulling.at.y, measures)} data-testid="sky-pull">
          <svg viewBox="-50 -20 100 40" aria-hidden="true">
            <Mark {...pulling.target.token} height={size} isMissing={pulling.pull?.type === 'drop'} />
          </svg>
          <output>{t(pullText(pulling.pull, isStream))}</output>
        </div>
      )}
      {offer !== null && (
        <div className="verbs sky-undo" style={barAt(lastX, barTop(measures), measures)}>
          {offer}
        </div>
      )}
      {menu !== null && item !== null && target !== undefined && (
        <SkyMenu title={name} message={{ item, isHeld: target.isHeld }} anchor={menu} perform={act} close={close} />
      )}
    </>
  );
}

const groundIn = ({ sky, card }: Measures): CSSProperties =>
  ({ '--y': sky.top, '--height': card.top - sky.top }) as CSSProperties;

function pullText(pull: Pull | null, isStream: boolean): Sentence | string {
  if (pull?.type === 'delay') return { id: 'story.sky.pull.delay', values: { ms: pull.by / 1000 } };
  return pull === null ? 'story.sky.pull' : isStream ? 'story.sky.dropStream' : 'story.sky.drop';
}

/** A message, and its name: “TRUNC after 1.2 from S5 to S2”. */
function useMessage(world: AnyWorld, target: Target | undefined) {
  const t = useWords();
  const portrait = usePlayer(({ entry }) => entry.portrait);
  const item = target === undefined ? null : findInFlight(world, target.id);
  if (item?.parcel.type !== 'message') return { item: null, name: '', isStream: false };
  const label = messageLabel(portrait, item.parcel.message, world.setup);
  const says = target?.token.caption;
  const what = [t(asDrawn(label)), says && `“${t(says)}”`].filter(Boolean).join(' ');
  return {
    item,
    name: t('story.sky.message', { what, from: nameIn(world, item.from), to: nameIn(world, item.to) }),
    isStream: item.parcel.connection !== null,
  };
}
