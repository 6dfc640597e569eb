import { isToken } from '../../src/engine/contract/story';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { at } from '../../src/engine/kernel/vector';
import { processOf } from '../../src/engine/kernel/world';
import { worldOf } from '../../src/engine/runs/selectors';
import { facesIn } from '../../src/engine/story/faces-in';
import { ringsIn, shareOf } from '../../src/engine/story/rings';

const lookedAt = 150;
const translators = languages.map((language) => createTranslator(language));

/** Where a ring contradicts the timers of its world or the next step, or a card lacks a text. */
export function problemsOfRings(trace, { story }): readonly string[] {
  const stride = Math.ceil(trace.steps.length / lookedAt);
  const problems: string[] = [];
  const sentences = new Map();
  for (let step = 0; step < trace.steps.length; step += stride) {
    const world = worldOf(trace, step);
    const next = at(trace.steps, step + 1);
    const rings = ringsIn(world, story).filter(Boolean);
    for (const ring of rings) {
      const owner = processOf(world, ring.owner);
      const report = (what: string) => problems.push(`step ${step}, ${ring.timer} of ${ring.owner}: ${what}`);
      const shareAt = (now: number, { due, ...rest } = ring) => shareOf(rest, due - now);
      const fires = next?.occurrence.process === ring.owner && next.occurrence.event?.timer === ring.timer;
      const later = rings.filter(({ name, due }) => name.id === ring.name.id && due > ring.due);
      if (ring.due !== owner.timers[ring.timer].due) report('does not end with its timer');
      if (fires && shareAt(next.at) > 0) report('fires before it is empty');
      if (ring.due > world.now && shareAt(world.now) === 0) report('is empty too early');
      if (later.some((other) => shareAt(world.now, other) < shareAt(world.now))) report('is longer than a later one');
    }
    const parts = [
      ...rings.flatMap(({ name, meaning }) => [name, meaning]),
      ...facesIn(world, story, trace).flatMap(({ title, lines = [], era }) => [title, era, ...lines.flat()]),
    ];
    for (const part of parts) if (part && !isToken(part)) sentences.set(part.id, part);
  }
  for (const [id, sentence] of sentences)
    if (translators.some((t) => t(sentence) === id)) problems.push(`no text ${id}`);
  return problems;
}
