import type { Sentence } from '../../engine/kernel/sentence';
import { type EmbedReport, type EmbedRequest, enveloped, readRequest } from '../../engine/sharing/embed-messages';

/** The parts of a window that messages to the parent page need. */
export interface FramedWindow {
  readonly parent: { postMessage(message: unknown, targetOrigin: string): void } | object;
  addEventListener(
    type: 'message',
    listener: (event: { readonly data: unknown; readonly origin: string; readonly source: unknown }) => void,
  ): void;
}

export interface ParentPort {
  /** Does nothing until the parent is known. */
  tell(report: EmbedReport): void;
}

/**
 * Listens only to the parent page, and replies only to its origin. `firstOrigin` is the origin that the browser reports
 * before the first message, or null.
 */
export function openParentPort(
  window: FramedWindow,
  firstOrigin: string | null,
  hear: (request: EmbedRequest) => void,
  refuse: (problem: Sentence) => void,
): ParentPort {
  const { parent } = window;
  let origin = firstOrigin;
  window.addEventListener('message', (event) => {
    if (parent === window || event.source !== parent) return;
    const read = readRequest(event.data);
    if (read === null) return;
    origin = addressOf(event.origin);
    if (read.ok) hear(read.request);
    else refuse(read.problem);
  });
  return {
    tell: (report) => {
      if (origin !== null && parent !== window && 'postMessage' in parent)
        parent.postMessage(enveloped(report), origin);
    },
  };
}

/** A page without an origin, such as a file or a sandbox, reports `null`. Only `*` can address it. */
const addressOf = (origin: string): string => (origin === 'null' ? '*' : origin);

/** The origin of the parent page, if the browser reports it before the first message. */
export function parentOrigin({
  location,
  document,
}: {
  readonly location: { readonly ancestorOrigins?: ArrayLike<string> };
  readonly document: { readonly referrer: string };
}): string | null {
  const ancestor = location.ancestorOrigins?.[0];
  if (ancestor !== undefined) return addressOf(ancestor);
  // The browser gives a whole address, or nothing.
  return document.referrer === '' ? null : addressOf(new URL(document.referrer).origin);
}
