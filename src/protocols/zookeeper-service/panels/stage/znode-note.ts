import type { Translate } from '../../../../engine/i18n/translator';
import type { Sentence } from '../../../../engine/kernel/describe';
import { cutTo, textWidth } from '../../../../ui/layout/text-width';
import { clipped } from '../../explain/overview';
import { say } from '../../explain/story/say';
import { permsText } from '../../model/tree/acl';
import type { ShownNode } from './shown-tree';

interface Part {
  readonly text: string;
  /** Null for data, which can lose its end. Half a phrase says nothing. */
  readonly short: string | null;
}

const joined = (texts: readonly string[]): string => texts.join(' · ');

/** What a znode holds, or why it is gone. */
export const noteOn = (shown: ShownNode, t: Translate): string => joined(partsOf(shown, t).map(({ text }) => text));

/** The same in a width. Phrases first take their short forms, and then are left out. */
export function noteWithin(
  shown: ShownNode,
  t: Translate,
  { room, size }: { readonly room: number; readonly size: number },
): string {
  const whole = noteOn(shown, t);
  if (textWidth(whole, size) <= room) return whole;
  const kept: string[] = [];
  for (const { text, short } of partsOf(shown, t)) {
    const fitted = cutTo(short ?? text, room - textWidth(joined([...kept, '']), size), size);
    if (fitted === (short ?? text) || (short === null && fitted.length > '= …'.length)) kept.push(fitted);
  }
  return joined(kept);
}

function partsOf(
  { node, cause, owner, behind, isHeld, showsVersion, continues, hidesChildren }: ShownNode,
  t: Translate,
): readonly Part[] {
  const phrase = (said: Sentence, short?: string): Part => ({
    text: t(said),
    short: t(short === undefined ? said : say(short, said.values)),
  });
  if (node === null)
    return [cause ? phrase(cause, 'stage.gone.short') : phrase(say('stage.absent'), 'stage.absent.short')];
  const { data, cleanup, acl, version } = node;
  const rights = acl.map(({ scheme, id, perms }) => `${scheme}:${id.replace(/:.*/, '')}:${permsText(perms)}`).join(',');
  return [
    ...(continues ? [phrase(say('stage.continues'))] : []),
    // The recipes write the name of their client into its znode.
    ...(data && data !== owner ? [{ text: `= ${clipped(data, 40)}`, short: null }] : []),
    ...(showsVersion ? [phrase(say('stage.version', { version }))] : []),
    ...(cleanup === null ? [] : [phrase(say(cleanup === 'container' ? 'stage.container' : 'stage.ttl'))]),
    ...(isHeld ? [phrase(say('stage.held'), 'stage.held.short')] : []),
    ...(rights === 'world:anyone:cdrwa' ? [] : [{ text: rights, short: null }]),
    ...(behind ? [phrase(behind, 'stage.behind.short')] : []),
    ...(hidesChildren ? [phrase(say('stage.hasChildren'))] : []),
  ];
}
