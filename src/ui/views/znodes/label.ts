import type { Translate } from '../../../engine/i18n/translator';
import type { Znode } from '../../../engine/kernel/znodes';
import { cutTo, textWidth } from '../../layout/text-width';
import type { Twig } from './fold';

/** In the units of the drawing. */
export const sizes = { name: 20, note: 18, plate: 28, pad: 11, eye: 24 } as const;

export interface Note {
  readonly kind: 'data' | 'change' | 'lag' | 'life' | 'watch' | 'absent';
  readonly text: string;
}

/** A plate with a name, and notes after it. */
export interface Label {
  readonly name: string;
  readonly plate: number;
  readonly notes: readonly (Note & { readonly x: number; readonly line: number })[];
  readonly width: number;
  readonly lines: number;
}

/** Notes that have no room go to a further line. */
export function labelOf({ znode, isRest, hidden, children }: Twig, room: number, t: Translate): Label {
  const count = hidden > 0 && children.length === 0 ? ` +${hidden}` : '';
  const name = isRest ? t('znodes.more', { count: hidden }) : shortened(znode.name) + count;
  const plate = Math.max(sizes.plate, textWidth(name, sizes.name, true) + 2 * sizes.pad);
  const notes: Label['notes'][number][] = [];
  let [end, line, width] = [plate, 0, plate];
  for (const note of isRest ? [] : notesOn(znode, t)) {
    const length = textWidth(note.text, sizes.note, true) + (note.kind === 'watch' ? sizes.eye : 0);
    if (end + sizes.pad + length > room) [end, line] = [sizes.pad, line + 1];
    notes.push({ ...note, x: end + sizes.pad, line });
    end += sizes.pad + length;
    width = Math.max(width, end);
  }
  return { name, plate, notes, width, lines: line + 1 };
}

/** Sequential znodes differ only at their end. */
function shortened(name: string): string {
  const letters = [...name];
  return letters.length > 24 ? [...letters.slice(0, 12), '…', ...letters.slice(-11)].join('') : name;
}

export function notesOn({ exists, data, change, lag, life, watchers }: Znode, t: Translate): readonly Note[] {
  const clients = [...new Set(watchers.map(({ client }) => client))];
  const texts: readonly (readonly [Note['kind'], string | false | null])[] = [
    ['data', data !== '' && `"${cutTo(data.slice(0, 60), 180, sizes.note)}"`],
    ['change', change && t(`znodes.${change}`)],
    ['lag', lag && t(lag)],
    ['absent', !exists && change === null && lag === null && t('znodes.absent')],
    ['life', life && t(life)],
    ['watch', clients.length === 1 && t('znodes.watcher', { ...watchers[0] })],
    ['watch', clients.length > 1 && t('znodes.watchers', { count: clients.length })],
  ];
  return texts.flatMap(([kind, text]) => (text ? { kind, text } : []));
}
