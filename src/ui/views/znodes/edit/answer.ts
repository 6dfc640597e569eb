import type { ZnodeChange, Znodes } from '../../../../engine/contract/znodes';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { ClientRequest } from '../../../../engine/kernel/world';

export interface Answer {
  readonly says: Sentence;
  readonly isError: boolean;
}

/** What has become of a request so far. `name` is that of its server. */
export function answerTo(
  { outcome, step }: ClientRequest<ProtocolTypes>,
  { verb, path }: Pick<ZnodeChange, 'verb' | 'path'>,
  name: string,
  znodes: Znodes,
): Answer {
  const say = (id: string, error = ''): Sentence => ({ id: `znodes.answer.${id}`, values: { name, path, error } });
  if (outcome === null) return { says: say('waiting'), isError: false };
  // Only a request that was turned away at once has certainly had no effect.
  if (outcome.type === 'lost') return { says: say(outcome.step === step ? 'notServing' : 'lost'), isError: true };
  const error = znodes.errorIn(outcome.result);
  return error === null ? { says: say(verb), isError: false } : { says: say('error', error), isError: true };
}

/** The path of a new child. Users type its name, or its whole path. */
export function pathOfChild(parent: string, typed: string): string {
  const start = parent === '/' ? parent : `${parent}/`;
  return typed.startsWith(start) ? typed : start + typed;
}
