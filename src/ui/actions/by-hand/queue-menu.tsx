import { type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { laneOf, waitingMessages } from '../../../engine/kernel/by-hand';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { broadcastOf } from '../../../engine/story/broadcast';
import { usePlayerStore } from '../../../state/player/use-player';
import { Menu } from '../../controls/menu';
import { useStoryMeasures } from '../../layout/use-story';
import { MessageFields } from '../../panels/message-fields';
import type { AnyAct } from '../menu/menu-items';
import type { Waiting } from './queue-layout';
import '../menu/sky-menu.css';

interface QueueMenuProps {
  readonly title: string;
  readonly messages: readonly Waiting[];
  readonly world: AnyWorld;
  readonly anchor: Element;
  nameOf(message: Waiting): string;
  close(): void;
}

/** The fields of a waiting message, and what can happen to it. Of several messages, the user first picks one, and the newest is on top. */
export function QueueMenu({ title, messages, world, anchor, nameOf, close }: QueueMenuProps): JSX.Element {
  const t = useWords();
  const isSheet = useStoryMeasures().kind === 'phone';
  const [picked, pick] = useState(messages.length === 1 ? messages[0] : undefined);
  return (
    <Menu key={picked?.id} name={t('menu.of', { what: title })} anchor={anchor} close={close} isAbove>
      {picked === undefined ? (
        <section>
          <h2>{title}</h2>
          {messages.toReversed().map((message) => (
            <button key={message.id} type="button" onClick={() => pick(message)}>
              {nameOf(message)}
            </button>
          ))}
        </section>
      ) : (
        <section className="acts-message">
          {(messages.length > 1 || isSheet) && <h2>{nameOf(picked)}</h2>}
          <MessageFields message={picked.parcel.message} />
          <Choices item={picked} world={world} close={close} />
        </section>
      )}
    </Menu>
  );
}

const delivery = ({ id }: Waiting): AnyAct => ({ type: 'deliverNow', message: id });

function Choices({
  item,
  world,
  close,
}: Pick<QueueMenuProps, 'world' | 'close'> & { readonly item: Waiting }): JSX.Element {
  const t = useWords();
  const { entry, act } = usePlayerStore().getState();
  const broadcast = broadcastOf(item, world, entry.story);
  const ahead = waitingMessages(world).filter((other) => other.id < item.id && laneOf(other) === laneOf(item)).length;
  const isStream = item.parcel.connection !== null;
  const choice = (label: string, ...acts: readonly AnyAct[]): JSX.Element => (
    <button type="button" onClick={() => act(acts) && close()}>
      {label}
    </button>
  );
  return (
    <div className="acts-choices">
      {choice(t('menu.hand.deliver', { ahead }), delivery(item))}
      {choice(t(isStream ? 'menu.dropStream' : 'menu.hand.lose'), { type: 'drop', message: item.id })}
      {!isStream && choice(t('menu.hand.duplicate'), { type: 'duplicate', message: item.id })}
      {broadcast.length > 1 &&
        choice(t('menu.hand.deliverAll', { count: broadcast.length }), ...broadcast.map(delivery))}
    </div>
  );
}
