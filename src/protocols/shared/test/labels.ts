import type { Claim } from '../../../engine/contract/story';
import { createTranslator } from '../../../engine/i18n/translator';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn, type Setup } from '../../../engine/kernel/world';

/** These have no sentence of the same name. */
const borrowing = ['broken', 'unanswered', 'agreement'];

/** The kind and the actor of a claim must fit its sentence, because all code relies on them instead. */
export function wrongLabels<P extends ProtocolTypes>(setup: Setup<P>, { kind, actor, says }: Claim): readonly string[] {
  const text = createTranslator('en')(says);
  const isOtherKind = !borrowing.includes(kind) && !says.id.endsWith(`.${kind}`);
  const beginsWithName = setup.processes.some(({ name }) => text.startsWith(`${name} `));
  const isOtherActor = actor !== null && beginsWithName && !text.includes(nameIn({ setup }, actor));
  return [
    ...(isOtherKind ? [`not of the kind ${kind}: ${text}`] : []),
    ...(isOtherActor ? [`not done by ${actor}: ${text}`] : []),
  ];
}
