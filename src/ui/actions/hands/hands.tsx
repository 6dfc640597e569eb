import { type CSSProperties, type JSX, type SyntheticEvent, useEffect, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Act } from '../../../engine/kernel/act';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn } from '../../../engine/kernel/world';
import { currentTrace } from '../../../engine/runs/selectors';
import { prefersCalm } from '../../../state/page/prefers-calm';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { inEnglish } from '../../keys/key-press';
import { useKeys } from '../../keys/use-keys';
import type { Measures } from '../../layout/measures';
import { scissors } from '../../stage/pieces';
import type { Stage } from '../../stage/place-cause';
import { type Box, middleOf, type Row, sideAt } from '../../stage/row';
import { sliding } from '../../stage/use-slide';
import { barAt, barTop, useDeeds } from '../menu/use-deeds';
import { useMouseActivity } from '../use-mouse-activity';
import { actAt, actOfMove, type Gap, gapAlong, gapsIn } from './gaps';
import { GesturePicture } from './gesture-picture';
import { scissorsOf } from './offer-scissors';
import { RestartButtons } from './restart-buttons';
import { type Gesture, useGesture } from './use-gesture';
import './hands.css';

export interface HandsProps {
  readonly row: Row;
  readonly measures: Measures;
}

const directions: Readonly<Record<string, number>> = { '<': -1, '>': 1 };

/** The controls that lie over the cards. They must be siblings of the cards. */
export const Hands = (stage: Stage): JSX.Element => (
  <>
    <RestartButtons {...stage} />
    {stage.row.form !== 'column' && stage.row.boxes.length > 1 && <Gaps {...stage} />}
  </>
);

/** Cuts and heals the network between two cards, and moves a card across a cut. */
function Gaps({ row, measures }: HandsProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const setup = usePlayer((state) => currentTrace(state).setup);
  const cover = useRef<HTMLDivElement>(null);
  const { offer, perform } = useDeeds();
  // The verbs of a card need the room of the offer.
  const isChosen = usePlayer(({ selection }) => selection?.type === 'process');
  const [lastX, setLastX] = useState(0);
  useMouseActivity();
  const nameOf = ({ id }: Box): string => nameIn({ setup }, id);
  const cards = (): readonly SVGElement[] => [
    ...(cover.current?.parentElement?.querySelectorAll<SVGElement>('.card') ?? []),
  ];
  const boxOf = (card: Element | null): Box | undefined =>
    card instanceof SVGElement ? row.boxes[cards().indexOf(card)] : undefined;

  const act = (deed: Act<ProtocolTypes>, name: string, x: number): void => {
    // The verbs of a chosen card would hide what follows. In the Workbench, the inspector shows that card.
    if (!player.getState().isWorkbench) player.getState().select(null);
    setLastX(x);
    perform(deed, name);
  };
  const snip = (gap: Gap): void => act(actAt(row, gap), t(gap.isCut ? 'hands.did.heal' : 'hands.did.cut'), gap.x);
  const move = (box: Box, side: number): void => {
    const deed = actOfMove(row, box.id, side);
    if (deed !== null) act(deed, t('hands.did.move', { name: nameOf(box) }), middleOf(box));
  };
  const finish = ({ from, to, card }: Gesture): void => {
    const [box, gap] = [boxOf(card), gapAlong(row, from, to)];
    if (box === undefined) return void (gap && snip(gap));
    // The card starts to slide where the user has let go of it.
    if (!prefersCalm()) card?.animate({ translate: [`${to.x - from.x}px ${to.y - from.y}px`, '0 0'] }, sliding);
    move(box, sideAt(row, to.x));
  };
  const gesture = useGesture({ cover, row, width: measures.width, finish });

  useKeys('focus', (event) => {
    if (!(event.target instanceof Node && cover.current?.parentElement?.contains(event.target))) return false;
    const direction = directions[inEnglish(event).key];
    // Enter moves the focus from a card to its verbs.
    const card = cards().find((each) =>
      event.target instanceof Element && event.target.matches('.verbs-verb')
        ? each.getAttribute('aria-pressed') === 'true'
        : each === event.target,
    );
    const box = boxOf(card ?? null);
    if (direction === undefined || box === undefined || cover.current?.offsetParent === null) return false;
    card?.focus();
    move(box, sideAt(row, box.x) + direction);
    return true;
  });
  useEffect(() => {
    if (cover.current !== null) scissorsOf.set(player, cover.current);
  }, [player]);

  const forget = ({ currentTarget }: SyntheticEvent): void => currentTarget.removeAttribute('data-offered');
  const heights = { '--top': row.top, '--bottom': row.bottom, '--sky': measures.sky.top } as CSSProperties;
  return (
    <div
      ref={cover}
      className="hands"
      style={heights}
      data-split={row.cuts.length > 0 || undefined}
      data-busy={gesture !== null || undefined}
    >
      {gapsIn(row).map((gap) => {
        const name = t(gap.isCut ? 'hands.heal' : 'hands.cut', { left: nameOf(gap.left), right: nameOf(gap.right) });
        return (
          <button
            key={gap.left.place}
            type="button"
            className="scissors"
            style={{ ...barAt(gap.x, row.bottom, measures), '--gap': gap.width } as CSSProperties}
            aria-label={name}
            data-cut={gap.isCut || undefined}
            onBlur={forget}
            onClick={(event) => {
              forget(event);
              // The next key would make the focus visible, and with it the line of a new cut.
              if (event.detail > 0) event.currentTarget.blur();
              snip(gap);
            }}
          >
            <svg viewBox="0 0 24 24" aria-hidden="true">
              <path d={gap.isCut ? together : scissors} />
            </svg>
            {offer === null && <span aria-hidden="true">{gap.isCut ? t('hands.healOrMove') : name}</span>}
          </button>
        );
      })}
      {gesture !== null && <GesturePicture {...{ gesture, row, measures }} box={boxOf(gesture.card)} />}
      {offer !== null && !isChosen && (
        <div className="verbs sky-undo" style={barAt(lastX, barTop(measures), measures)}>
          {offer}
        </div>
      )}
    </div>
  );
}

const together = 'M2 12h8M6 7.5l4 4.5-4 4.5M22 12h-8M18 7.5 14 12l4 4.5';
