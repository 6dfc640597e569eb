import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { processOf } from '../../src/engine/kernel/world';
import { worldOf } from '../../src/engine/runs/selectors';

const lookedAt = 40;

/** Where the logs contradict the cards of the same world, or lack a text. */
export function problemsOfLogs(trace, { story }): readonly string[] {
  const stride = Math.ceil(trace.steps.length / lookedAt);
  const problems: string[] = [];
  for (let step = (trace.steps.length - 1) % stride; step < trace.steps.length; step += stride) {
    const world = worldOf(trace, step);
    const { slotName, committedName, labelId, rows } = story.logs(world);
    for (const id of [slotName.id, committedName.id, labelId])
      if (languages.some((language) => createTranslator(language)(id) === id)) problems.push(`no text ${id}`);
    for (const { id, snapshot, entries } of rows)
      for (const cell of story.place(processOf(world, id), world).cells) {
        const position = cell.slot - (snapshot?.length ?? 0);
        if (position < 0 || cell.where === 'missing') continue;
        const entry = entries[position];
        // A card goes on showing what a truncation is erasing.
        const isSame = entry?.era === cell.era && (entry.where === cell.where || entry.where === 'missing');
        if (!isSame) problems.push(`step ${step}, server ${id}: ${JSON.stringify({ cell, entry })}`);
      }
  }
  return problems;
}
