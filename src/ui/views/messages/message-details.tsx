import type { JSX } from 'react';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProcessId } from '../../../engine/kernel/ids';
import { nameIn } from '../../../engine/kernel/world';
import { labelText } from '../../../engine/messages/diagram/label-text';
import type { Exchange, Send } from '../../../engine/messages/exchange-types';
import { fieldsOfMessage } from '../../../engine/story/message-fields';
import { usePlayer } from '../../../state/player/use-player';
import { Button } from '../../controls';
import type { Picked } from './pick';

interface MessageDetailsProps {
  readonly exchange: Exchange;
  readonly picked: Picked;
  close(): void;
}

/** The chosen message with its fields, and the marks of its step. */
export function MessageDetails({ exchange, picked, close }: MessageDetailsProps): JSX.Element {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const { setup } = exchange.trace;
  const nameOf = (id: ProcessId): string => nameIn(exchange.trace, id);
  const message = messageOf(exchange, picked, t);
  return (
    <div className="messages-details" data-testid="message-details">
      <Button kind="quiet" aria-label={t('messages.close')} onClick={close}>
        ×
      </Button>
      {message && (
        <>
          <strong>{labelText(message.send.label, t).fullText}</strong>
          <p>
            {t('exchange.route', {
              from: nameOf(message.send.from),
              to: message.to.map(nameOf).join(', '),
              fate: message.fate,
            })}
          </p>
          <dl>
            {fieldsOfMessage(entry, message.content, setup).map(({ name, value }) => (
              <div key={name}>
                <dt>{name}</dt> <dd>{value}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
      <p>
        {[
          t('messages.step', { step: picked.step + 1 }),
          ...(exchange.steps[picked.step]?.marks ?? []).map(
            ({ process, says }) => `${nameOf(process)} ${labelText(says, t).fullText}`,
          ),
        ].join(' · ')}
      </p>
    </div>
  );
}

interface PickedMessage {
  readonly send: Send;
  readonly content: Send['messages'][number]['content'];
  readonly to: readonly ProcessId[];
  readonly fate: string;
}

function messageOf({ steps }: Exchange, { step, kind, text, arrow }: Picked, t: Translate): PickedMessage | undefined {
  const { arrivals = [], sends = [] } = steps[step] ?? {};
  const arrival = kind === 'label' ? undefined : (arrow ?? arrivals[0]);
  if (arrival !== undefined)
    return {
      send: arrival.send,
      content: arrival.message.content,
      to: [arrival.message.to],
      fate: arrival.fate === 'needless' ? 'ignored' : arrival.fate,
    };
  const send = sends.find((each) => labelText(each.label, t).fullText === text) ?? sends[0];
  const messages = send?.messages ?? [];
  return send && messages[0] && { send, content: messages[0].content, to: messages.map(({ to }) => to), fate: 'sent' };
}
