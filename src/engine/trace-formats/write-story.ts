import type { Instant } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { rewind } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import type { Trace } from '../kernel/trace';
import { last, slice, vectorOf } from '../kernel/vector';
import { type SaidNote, withNotes } from '../narration/notes';
import { withoutHandling } from '../narration/without-handling';
import { chaptersOf } from '../story/chapters';
import { type Telling, tell } from '../story/telling';
import type { Describer } from './entry';
import { clipped, wholeRun } from './step-range';
import type { WriteOptions } from './write-options';
import { writtenOut } from './written-out';

/** A run as the page tells it. `public/schema/story-1.json` describes this. Times are in microseconds. */
export interface StoryFile {
  readonly chapters: readonly {
    readonly title: string;
    readonly from: Instant;
    readonly to: Instant;
    readonly claims: readonly (Said & { readonly at: Instant; readonly step: number })[];
  }[];
  /** What is true at the end. Null if the run still goes on. */
  readonly verdict: Said | null;
}
interface Said {
  readonly says: string;
  readonly because: string | null;
}

type Options = Pick<WriteOptions, 'words' | 'title' | 'range'> & { readonly notes: readonly SaidNote[] };

export function storyOf<P extends ProtocolTypes>(
  trace: Trace<P>,
  { story, dialect }: Describer<P>,
  { words, notes, range = wholeRun }: Omit<Options, 'title'>,
  abridge: (telling: Telling) => Telling = (telling) => telling,
): StoryFile {
  const say = ({ id, values }: Sentence): string => words(id, values);
  const said = ({ says, because }: { says: Sentence; because: Sentence | null }): Said => ({
    says: say(writtenOut(says)),
    because: because === null ? null : say(because),
  });
  const { from, to } = clipped(trace, range);
  const shown = rewind(trace, to);
  const told = withNotes(
    tell(shown, story),
    notes.filter(({ step }) => step <= to),
  );
  const scenes = vectorOf([...slice(abridge(told).scenes)].filter(({ step }) => step >= from || from === 0));
  const chapters = chaptersOf(scenes);
  const end = shown.head.world.now;
  const final = last(scenes);
  return {
    chapters: chapters.map(({ title, scenes }, i) => ({
      title: title === null ? '' : say(title),
      from: scenes[0]?.at ?? end,
      to: chapters[i + 1]?.scenes[0]?.at ?? end,
      claims: scenes.map(({ at, step, claim }) => ({ at, step: Math.max(0, step), ...said(claim) })),
    })),
    verdict: final !== undefined && dialect.isSettled(shown) ? said(final.claim) : null,
  };
}

/** The story as text: a heading for each chapter, then each claim with its time and its reason. */
export function* writeStory<P extends ProtocolTypes>(
  trace: Trace<P>,
  describer: Describer<P>,
  options: Options,
): Generator<string> {
  const { chapters } = storyOf(trace, describer, options, withoutHandling);
  yield `${options.title}\n`;
  for (const { title, from, to, claims } of chapters) {
    yield `\n${title}${title === '' ? '' : '  '}(${time(from)} - ${time(to)} ms)\n`;
    for (const { at, says, because } of claims) {
      yield `${time(at).padStart(12)}  ${says}\n`;
      if (because !== null) yield `${' '.repeat(14)}${because}\n`;
    }
  }
}

const time = (microseconds: number): string => (microseconds / 1000).toFixed(3);
