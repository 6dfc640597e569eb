import type { Subject } from '../kernel/describe';
import type { Instant, StepIndex } from '../kernel/ids';
import { at, slice, vectorOf } from '../kernel/vector';
import type { Scene, Telling } from './telling';

/** A note of a scenario in the language of the reader. */
export interface SaidNote {
  readonly at: Instant;
  readonly step: StepIndex;
  readonly text: string;
  readonly about?: readonly Subject[];
}

/** Says the notes of a scenario instead of the claims at the same moment. A note lasts until the next claim. */
export function withNotes(telling: Telling, notes: readonly SaidNote[]): Telling {
  if (notes.length === 0) return telling;
  const scenes = [...slice(telling.scenes)];
  for (const note of notes) {
    const after = scenes.findIndex(({ step }) => step > note.step);
    const present = (after < 0 ? scenes.length : after) - 1;
    const said = scenes[present] ?? at(telling.scenes, 0);
    if (said === undefined) continue;
    const scene = sceneOf(note, said);
    // Replace a claim that began at the same step. Otherwise it has been read already.
    if (said.step === note.step) scenes[present] = scene;
    else scenes.splice(present + 1, 0, scene);
  }
  return { ...telling, scenes: vectorOf(scenes) };
}

/** The first sentence is the claim. The rest is the reason. */
function sceneOf({ at, step, text, ...pointer }: SaidNote, { claim }: Scene): Scene {
  const [, first = text, rest = ''] = /^(.+?(?:[.?!](?=\s)|[。？！]))\s*(.+)$/s.exec(text) ?? [];
  const sentence = (part: string) => ({ id: 'story.plain', values: { text: part } });
  const because = rest === '' ? null : sentence(rest);
  return { step, at, claim: { ...claim, ...pointer, says: sentence(first), because, contest: null } };
}
