import { type CSSProperties, type JSX, type SVGProps, use, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { nameIn } from '../../../engine/kernel/world';
import { asDrawn, messageLabel } from '../../../engine/story/message-label';
import { currentRun } from '../../../state/page/current-run';
import { usePageStore } from '../../../state/page/use-page';
import { deliverOldest } from '../../../state/player/run/by-hand';
import { usePlayerStore } from '../../../state/player/use-player';
import { textFields } from '../../keys/text-fields';
import { useKeys } from '../../keys/use-keys';
import { IsAsking } from '../../stage/ring';
import { type QueueScene, type Slot, slotsIn, type Waiting } from './queue-layout';
import { QueueMenu } from './queue-menu';
import { Queues } from './queues';

/** The queues of a run by hand. A click or Enter opens the menu of a message, and Page Down delivers the oldest. */
export function LiveQueues({ scene }: { readonly scene: QueueScene }): JSX.Element {
  const { world, entry, measures } = scene;
  const t = useWords();
  const [page, player] = [usePageStore(), usePlayerStore()];
  const picture = useRef<SVGSVGElement>(null);
  const [menu, setMenu] = useState<{ readonly slot: Slot; readonly anchor: SVGElement; readonly now: number } | null>(
    null,
  );
  if (menu !== null && menu.now !== world.now) setMenu(null);
  useKeys('screen', ({ key, target }) => {
    const isTyping = target instanceof Element && target.closest(textFields) !== null;
    return (
      key === 'PageDown' && !isTyping && currentRun(page.getState()) === player && deliverOldest(player.getState())
    );
  });
  const whatOf = ({ parcel }: Waiting): string => t(asDrawn(messageLabel(entry.portrait, parcel.message, world.setup)));
  const nameOf = (one: Waiting): string =>
    t('story.sky.message', { what: whatOf(one), from: nameIn(world, one.from), to: nameIn(world, one.to) });
  const titleOf = ({ messages: [first, ...more] }: Slot): string =>
    first && more.length === 0
      ? nameOf(first)
      : t('menu.hand.more', { count: more.length + 1, to: nameIn(world, first?.to ?? 0) });
  /** It begins with the visible words, for speech input. */
  const spokenNameOf = (slot: Slot): string => {
    const [first] = slot.messages;
    const shown = slot.lines.join(' ');
    const lettersOf = (text: string): string => text.replace(/[\s,，]/g, '');
    return first && lettersOf(shown).endsWith(lettersOf(whatOf(first)))
      ? t('menu.hand.to', { shown, to: nameIn(world, first.to) })
      : `${shown}. ${titleOf(slot)}`;
  };
  const open = (slot: Slot, anchor: SVGElement): void => {
    player.getState().pause();
    setMenu({ slot, anchor, now: world.now });
  };
  const close = (): void => {
    const isByKey = document.querySelector('.acts :focus-visible') !== null;
    setMenu(null);
    // React draws the new queues at the end of this event. The keyboard stays among them.
    queueMicrotask(() => {
      const next = menu?.anchor.isConnected ? menu.anchor : picture.current?.querySelector<SVGElement>('.queued');
      if (isByKey) next?.focus();
    });
  };
  const button = (slot: Slot): SVGProps<SVGGElement> => ({
    role: 'button',
    tabIndex: 0,
    'aria-label': spokenNameOf(slot),
    'aria-haspopup': 'dialog',
    'aria-expanded': slot.key === menu?.slot.key,
    style: { '--to-sender': slot.toSender } as CSSProperties,
    onClick: ({ currentTarget }) => open(slot, currentTarget),
    onKeyDown: (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      open(slot, event.currentTarget);
    },
  });
  const isAsking = use(IsAsking);
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG cannot be a fieldset. */}
      <svg
        ref={picture}
        className="story-stage"
        viewBox={`0 0 ${measures.width} ${measures.height}`}
        role="group"
        aria-label={t('menu.hand.queues')}
        data-testid="queues"
      >
        <Queues slots={slotsIn(scene)} {...(!isAsking && { button })} />
      </svg>
      {menu !== null && (
        <QueueMenu
          key={menu.slot.key}
          title={titleOf(menu.slot)}
          messages={menu.slot.messages}
          anchor={menu.anchor}
          {...{ world, nameOf, close }}
        />
      )}
    </>
  );
}
