import type { Story } from '../../../engine/contract/story';
import type { OwnVerb, VerbField } from '../../../engine/contract/verb-form';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { tokenize } from '../../../engine/scenario/tokens';
import { asWord } from '../../../engine/text/as-word';

/** A card's own Write. It asks for the values, and the defaults are those of the usual request. Null if nobody would take it, or if it is not about this card. */
export function writeVerb({ write, buttons }: Story<ProtocolTypes>, world: AnyWorld, id: ProcessId): OwnVerb | null {
  const command = write(world, id);
  if (command === null) return null;
  const read = tokenize(command);
  const words = read.ok ? read.tokens.map(({ text }) => text) : [];
  if (!words.includes(nameIn(world, id))) return null;
  const [name = ''] = words;
  const did = { id: 'story.did.write', values: { name } };
  if (buttons === undefined) return { says: { id: 'story.verb.write', values: {} }, did, command };
  const { requestName, requestFields } = buttons;
  const isTaken = world.processes.some((each) => each.status === 'up' && nameIn(world, each.id) === name);
  // A protocol that takes no more writes gives a read, which has no values.
  if (!isTaken || requestFields.some(({ word }) => word >= words.length)) return null;
  const fields = requestFields.map(
    ({ label, word }): VerbField => ({ type: 'text', label, initial: words[word] ?? '', isFixed: false }),
  );
  const commands = (answers: readonly string[]): readonly string[] => [
    words.map((usual, i) => asWord(answers[requestFields.findIndex(({ word }) => word === i)] ?? usual)).join(' '),
  ];
  return { says: requestName, did, command, form: { fields, commands } };
}
