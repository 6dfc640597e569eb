import type { Portrait } from '../../../../engine/contract/describe';
import type { Translate } from '../../../../engine/i18n/translator';
import { unreachable } from '../../../../engine/kernel/assert';
import type { Effect, ProtocolTypes } from '../../../../engine/kernel/protocol';
import { nameIn, type Setup } from '../../../../engine/kernel/world';
import { messageLabel } from '../../../../engine/story/message-label';
import { milestoneName, ownName } from '../../../../engine/story/own-name';

interface Speech {
  readonly t: Translate;
  readonly portrait: Pick<Portrait<ProtocolTypes>, 'message' | 'label' | 'quiet' | 'catalogue'>;
  readonly setup: Setup<ProtocolTypes>;
}

/** The effects of a step in order, without its reasons. The same message to several processes is one line. */
export function effectLines(effects: readonly Effect<ProtocolTypes>[], speech: Speech): readonly string[] {
  const lines: string[] = [];
  for (const effect of effects) {
    if (effect.type === 'because' || effect.type === 'call') continue;
    const text = textOf(effect, speech);
    if (effect.type !== 'send') lines.push(text);
    else {
      const same = lines.findIndex((line) => line.startsWith(text));
      const to = nameIn(speech, effect.to);
      if (same < 0) lines.push(text + to);
      else lines[same] += `, ${to}`;
    }
  }
  return lines;
}

/** The text of a message ends before its receivers. */
function textOf(
  effect: Exclude<Effect<ProtocolTypes>, { type: 'because' | 'call' }>,
  { t, portrait, setup }: Speech,
): string {
  const say = (id: string, values = {}): string => t(`why.effect.${id}`, values);
  const channel = 'channel' in effect ? ownName(t, portrait, `channel.${effect.channel}`) : '';
  const timer = 'timer' in effect ? ownName(t, portrait, `timer.${effect.timer}`) : '';
  switch (effect.type) {
    case 'send':
      return `${t(messageLabel(portrait, effect.message, setup))} → `;
    case 'persist':
    case 'hangUp':
    case 'reply':
    case 'abandon':
    case 'stopTimer':
      return say(effect.type, { timer });
    case 'dial':
      return say('dial', { to: nameIn({ setup }, effect.to), channel });
    case 'listen':
      return say(effect.open ? 'listen' : 'listenNot', { channel });
    case 'startTimer': {
      const [least, most] = effect.between.map((duration) => String(duration / 1000));
      return say(least === most ? 'startTimer' : 'startTimerBetween', { timer, least, most });
    }
    case 'reach':
      return say('reach', { milestone: milestoneName(t, portrait, effect.milestone) });
    case 'exit':
      return say('exit', { code: String(effect.code) });
    default:
      return unreachable(effect);
  }
}
