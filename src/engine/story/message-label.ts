import type { MessageLabel } from '../contract/annotator';
import type { Portrait } from '../contract/describe';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Setup } from '../kernel/world';

/** The wording of a message. A protocol that declares none gets the name and the label of its figure. */
export function messageLabel<P extends ProtocolTypes>(
  portrait: Pick<Portrait<P>, 'label' | 'message' | 'quiet'>,
  message: P['message'],
  setup: Setup<P>,
): MessageLabel {
  if (portrait.label) return portrait.label(message, setup);
  const { name, label, family } = portrait.message(message, setup);
  const text = `${name} ${label}`.trim();
  return { id: 'story.plain', values: { text }, isHeartbeat: portrait.quiet.includes(family) };
}

/** What the stage and the diagram write for it. */
export const asDrawn = (label: MessageLabel): Sentence => label.drawn ?? label;
