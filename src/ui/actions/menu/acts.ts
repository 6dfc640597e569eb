import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { VerbForm } from '../../../engine/contract/verb-form';
import type { Act } from '../../../engine/kernel/act';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Sentence } from '../../../engine/kernel/sentence';
import type { Process } from '../../../engine/kernel/world';
import type { AnyTrace, AnyWorld } from '../../../engine/runs/any-trace';
import { shownLife } from '../../../engine/story/faces-in';
import { reconnectActs } from '../../../state/player/acts/reconnect';
import { isCutOff } from '../../../state/player/acts/targets';
import { writeVerb } from '../../../state/player/acts/write-verb';

/** Something that the reader can do to a process. The menu behind "More" has the rarer ones. */
export interface Verb {
  /** Selects the texts `story.verb.ID` and `story.did.ID`, unless the protocol has its own. */
  readonly id: string;
  readonly says?: Sentence;
  readonly did?: Sentence;
  readonly form?: VerbForm | undefined;
  readonly deed: Act<ProtocolTypes> | readonly Act<ProtocolTypes>[] | string;
}

const restart: Sentence = { id: 'story.verb.restart', values: {} };

export function verbsFor(
  process: Process<ProtocolTypes>,
  world: AnyWorld,
  { story }: ProtocolEntry,
  run?: AnyTrace,
): readonly Verb[] {
  const { id, status } = process;
  const isUp = status === 'up' || status === 'paused';
  const hasDied = shownLife(story.place(process, world)) === 'down';
  const own = status === 'up' ? story.verb?.(process, world) : null;
  const verb = status === 'up' ? (own ?? writeVerb(story, world, id)) : null;
  const network: Verb = isCutOff(world, id)
    ? { id: 'heal', deed: reconnectActs(world, id, run) }
    : { id: 'isolate', deed: { type: 'partition', groups: [[id]] } };
  return [
    ...(status === 'paused' ? [{ id: 'resume', deed: { type: 'resume', process: id } } as const] : []),
    isUp
      ? { id: 'crash', deed: { type: 'crash', process: id } }
      : { id: 'start', deed: { type: 'start', process: id }, ...(hasDied && { says: restart }) },
    ...(world.processes.length > 1 ? [network] : []),
    ...(verb
      ? [{ id: own ? 'own' : 'write', says: verb.says, did: verb.did, form: verb.form, deed: verb.command }]
      : []),
  ];
}
