import { createElement } from 'react';
import type { Instant } from '../../../engine/kernel/ids';
import type { Claim } from '../../../engine/kernel/story';
import { toArray } from '../../../engine/kernel/vector';
import { worldOf } from '../../../engine/runs/selectors';
import { stepAt } from '../../../engine/runs/timeline';
import { escaped } from '../../../engine/text/markup';
import type { StepRange } from '../../../engine/trace-formats/step-range';
import { withFullStop } from '../../../state/player/story/own-acts';
import { inParts } from '../../../ui/hooks/in-parts';
import { PrintedStage } from '../../../ui/page/printed-stage';
import type { ChapterDiagram } from './chapter-diagrams';
import type { Easel } from './easel';
import { type Sheet, sheetOf } from './handout-sheet';
import type { OtherBranch, TypedLink } from './handout-texts';
import { chaptersIn, keyMoments, type Line, linesOf } from './key-moments';
import type { StagePart } from './stage-svg';
import type { Work } from './work';

export interface HandoutInput extends StagePart, Sheet {
  readonly summary: string;
  /** Null if the page does not have the scenario. */
  readonly typed: TypedLink | null;
  readonly others: readonly OtherBranch[];
  readonly range: StepRange;
  /** They divide the handout into chapters, and replace the view below its key moments. */
  readonly diagrams?: readonly ChapterDiagram[] | undefined;
}

/** An HTML file to print, with the key moments of a run. It loads no files and runs no scripts. */
export const handout = (input: HandoutInput, easel: Easel, work: Work): Promise<readonly string[]> =>
  inParts(writeHandout(input, easel, work), work.signal);

function* writeHandout(input: HandoutInput, easel: Easel, work: Work): Generator<void, readonly string[]> {
  const { run, trace, entry, range, title, summary, typed, others, diagrams, t } = input;
  const { say, print, viewAt, head, tallyOf, keyOf, termsOf, foot } = sheetOf(input, easel);
  const told = ({ says, because }: Omit<Line, 'step'>): string => `<b>${say(says)}</b> ${say(because)}`;
  const course = (label: 'first' | 'then' | null, lines: readonly Line[], after: number, before: number): string => {
    const all = lines
      .filter(({ step }) => step > after && step < before)
      .map((line) => (line.because ? told(line) : withFullStop(say(line.says), t)))
      .filter((text, i, texts) => text !== texts[i - 1]);
    const text = (all.length > mostLines ? [...all.slice(0, mostLines), '…'] : all).join(' ');
    return text === '' ? '' : `<p class="course">${label ? t(`export.handout.${label}`, { text }) : text}</p>\n`;
  };
  const moments = keyMoments(run, trace, range);
  const worlds = moments.map(({ now }) => worldOf(trace, stepAt(trace, now)));
  const keys = worlds.map(keyOf);
  const section = (part: StagePart, now: Instant, claim: Claim, text: string, before = ''): string => {
    const { tone } = claim;
    const picture = print(createElement(PrintedStage, { ...part, now }));
    const heading = `<h2${tone === 'broken' ? ' class="broken"' : ''}>${escaped(part.title)}</h2>`;
    const world = worldOf(part.trace, stepAt(part.trace, now));
    // At an alarm, the count that caused it is over, and the next one would seem to contradict it.
    const tally = tone === 'broken' ? '' : tallyOf(part.entry.story.tallies(world), world, claim);
    return `<section>\n${heading}\n${before}<p>${text}</p>\n${picture}${tally}`;
  };
  const chapters = chaptersIn(run, range);
  const heads = chapters.map(({ title }) => `<li>${say(title)}</li>`);
  const lines = linesOf(input);
  const parts = [
    head(title),
    `${summary === '' ? '' : `<p>${escaped(summary)}</p>\n`}<ol>${heads.join('')}</ol>\n`,
    '<main>\n',
  ];
  for (const { from, to, html } of diagrams ?? [{ ...range, html: '' }]) {
    // The first moment can have begun before the range.
    const own = moments.filter(({ scene }) => Math.max(range.from, scene.step) >= from && scene.step <= to);
    const stepOf = (i: number): number => own[i]?.scene.step ?? to + 1;
    parts.push(html, course(diagrams ? null : 'first', lines, from - 1, stepOf(0)));
    for (const [i, moment] of own.entries()) {
      const { claim } = moment.scene;
      const part = { run, trace, entry, title: t(claim.says) };
      const position = moments.indexOf(moment);
      parts.push(
        section(part, moment.now, claim, say(claim.because)),
        diagrams ? '' : viewAt(part, moment.now),
        position === keys.findIndex(Boolean) ? (keys[position] ?? '') : '',
        course('then', lines, stepOf(i), stepOf(i + 1)),
        sectionEnd,
      );
      work.report((position + 1) / moments.length);
      yield;
    }
  }
  const claims = chapters.flatMap(({ scenes }) => scenes.map(({ claim }) => claim));
  parts.push('</main>\n', termsOf(claims, worlds));
  if (typed !== null) {
    const { address, before } = typed;
    const values = { address, act: before === null ? '' : t(before) };
    parts.push(
      `<p class="typed">${escaped(t(`export.handout.${before === null ? 'typed' : 'typedBefore'}`, values))}</p>\n`,
    );
  }
  if (others.length > 0) parts.push(`<h3>${t('export.handout.others')}</h3>\n`);
  for (const other of others) {
    const { claim, step } = other.end;
    const lines = linesOf(other);
    // The end alone would not show what was different.
    const point = toArray(other.run.telling.scenes).find(
      (scene) => scene.claim.isKey && scene.step > other.after && scene.step < step,
    );
    const picture =
      point && `<p>${told(point.claim)}</p>\n${print(createElement(PrintedStage, { ...other, now: point.at }))}`;
    const before =
      point === undefined
        ? course(null, lines, other.after, step)
        : `${course(null, lines, other.after, point.step)}${picture}${viewAt(other, point.at)}${course('then', lines, point.step, step)}`;
    parts.push(section(other, other.end.at, claim, told(claim), before), viewAt(other, other.end.at), sectionEnd);
    yield;
  }
  return [...parts, foot];
}

/** More between two pictures would make a book of a handout. */
const mostLines = 20;
const sectionEnd = '</section>\n';
