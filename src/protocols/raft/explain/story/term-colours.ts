import { eraColours, usualColour } from '../../../../engine/contract/era-colours';
import type { Coloured, LogRow, Place, Story } from '../../../../engine/contract/story';
import { oncePer } from '../../../../engine/kernel/once-per';
import { at, lowerBound } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import type { Log } from '../../model/log';
import type { Raft } from '../../model/state';
import { stableOf, termOf } from '../cluster';

/**
 * Failed elections skip terms, so a log can have just terms 1 and 6, whose usual colour is the same. Here each term differs from the
 * four before it in the logs. A new term never changes the colour of an older one.
 */
export function withTermColours(story: Story<Raft>): Story<Raft> {
  const { logs } = story;
  return {
    ...story,
    place(server, world) {
      const place = story.place(server, world);
      return paletteIn(world)?.place(place) ?? place;
    },
    tokens: (message, world) => allColoured(story.tokens(message, world), world),
    tallies: (world) => allColoured(story.tallies(world), world),
    ...(logs && {
      logs(world, only) {
        const [plain, palette] = [logs(world, only), paletteIn(world)];
        return palette === null ? plain : { ...plain, rows: plain.rows.map(palette.row) };
      },
    }),
  };
}

interface Palette {
  part<T extends Coloured>(part: T): T;
  place(place: Place): Place;
  row(row: LogRow): LogRow;
}

export function allColoured<T extends Coloured>(parts: readonly T[], world: World<Raft>): readonly T[] {
  const palette = parts.length === 0 ? null : paletteIn(world);
  return palette === null ? parts : parts.map(palette.part);
}

/** Worlds with the same terms share a palette, so that a place stays the same object. */
const palettesOf = oncePer((_: World<Raft>['setup']) => new Map<string, Palette>());

/** Null while every term has a colour of its own. */
const paletteIn = oncePer(({ processes, setup }: World<Raft>): Palette | null => {
  if (processes.every((server) => termOf(server) <= eraColours)) return null;
  const all = processes.flatMap((server) => [...termsIn(stableOf(server).log), ...termsIn(server.disk.stable.log)]);
  const terms = [...new Set(all)].sort((a, b) => a - b);
  const palette = palettesOf(setup).get(terms.join()) ?? paletteOf(terms);
  palettesOf(setup).set(terms.join(), palette);
  return palette;
});

const termsIn = oncePer(({ base, entries }: Log): readonly number[] => {
  const after = (term: number): number | undefined =>
    at(
      entries,
      lowerBound(entries, (entry) => entry.term > term),
    )?.term;
  const terms = base.term === 0 ? [] : [base.term];
  for (let term = after(base.term); term !== undefined; term = after(term)) terms.push(term);
  return terms;
});

function paletteOf(terms: readonly number[]): Palette {
  const colours = new Map<number, number>();
  const colourOf = (term: number): number => {
    const taken = terms
      .filter((each) => each < term)
      .slice(1 - eraColours)
      .map((each) => colours.get(each));
    let colour = usualColour(term);
    while (taken.includes(colour)) colour = usualColour(colour + 1);
    return colour;
  };
  for (const term of terms) colours.set(term, colourOf(term));
  const part = <T extends Coloured>(plain: T): T =>
    typeof plain.era === 'number' && plain.era > eraColours
      ? { ...plain, colour: colours.get(plain.era) ?? colourOf(plain.era) }
      : plain;
  return {
    part,
    place: oncePer((place: Place) => part({ ...place, cells: place.cells.map(part) })),
    row: oncePer(({ id, snapshot, entries }: LogRow) => ({
      id,
      snapshot: snapshot && part(snapshot),
      entries: entries.map((entry) => entry && part(entry)),
    })),
  };
}
