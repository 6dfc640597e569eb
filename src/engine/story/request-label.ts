import type { Portrait } from '../contract/describe';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';

/** The wording of a request. By default, it is what you type. */
export const requestLabel = <P extends ProtocolTypes>(portrait: Portrait<P>, request: P['request']): Sentence =>
  portrait.requestLabel?.(request) ?? { id: 'story.plain', values: { text: portrait.request(request) } };
