import { createElement } from 'react';
import type { LanguageTag } from '../i18n/languages';
import type { Sentence } from '../kernel/describe';
import { type Instant, stepIndex } from '../kernel/ids';
import type { Cell, Claim } from '../kernel/story';
import { toArray } from '../kernel/vector';
import type { AnyWorld } from '../player/contract';
import { withFullStop } from '../player/own-acts';
import { worldOf } from '../player/selectors';
import { stepAt } from '../player/timeline';
import type { StepRange } from '../trace-formats/step-range';
import { isLocal } from '../views/share/is-local';
import { PrintedStage } from '../views/story/stage/printed-stage';
import { keyMarks, markView } from '../views/story/talk/key-marks';
import { shownTally } from '../views/story/talk/places-of';
import { protocolNameIn } from '../views/story/talk/protocol-name';
import { QuorumMarks } from '../views/story/talk/quorum-marks';
import type { Easel } from './easel';
import type { OtherBranch, TypedLink } from './handout-texts';
import { chaptersIn, type KeyMoment, keyMoments, type Line, linesOf } from './key-moments';
import { fontFace, narrowSans, type PrintLook, printer } from './printed';
import type { StagePart } from './stage-svg';
import { escaped } from './svg-node';
import { breather, type Work } from './work';
import { writesIn } from './writes-in';

export interface HandoutInput extends StagePart {
  readonly summary: string;
  /** Opens the run on the page. Null if there is no link. The handout leaves out a link that only this computer can open. */
  readonly link: string | null;
  /** Null if the page does not have the scenario. */
  readonly typed: TypedLink | null;
  readonly others: readonly OtherBranch[];
  /** The font of the page as a data URL, because the file loads nothing. Null: the reader's own. */
  readonly font: string | null;
  readonly range: StepRange;
  readonly language: LanguageTag;
  readonly t: PrintLook['t'];
}

/** An HTML file of two printed pages with the key moments of a run. It loads no files and runs no scripts. */
export async function handout(input: HandoutInput, easel: Easel, work: Work): Promise<readonly string[]> {
  const { run, trace, entry, range, title, summary, link, typed, others, language, t } = input;
  const say = (sentence: Sentence | null): string => (sentence === null ? '' : escaped(t(sentence)));
  const told = ({ says, because }: Omit<Line, 'step'>): string => `<b>${say(says)}</b> ${say(because)}`;
  const course = (label: 'first' | 'then' | null, lines: readonly Line[], after: number, before: number): string => {
    const all = lines
      .filter(({ step }) => step > after && step < before)
      .map((line) => (line.because ? told(line) : withFullStop(say(line.says), t)))
      .filter((text, i, texts) => text !== texts[i - 1]);
    const text = (all.length > mostLines ? [...all.slice(0, mostLines), '…'] : all).join(' ');
    return text === '' ? '' : `<p class="course">${label ? t(`export.handout.${label}`, { text }) : text}</p>\n`;
  };
  const print = printer({ theme: 'light', t }, easel);
  const moments = keyMoments(run, trace, range);
  const cellsIn = (world: AnyWorld): readonly Cell[] =>
    world.processes.flatMap((process) => entry.story.place(process, world).cells);
  const cellsAt = ({ now }: KeyMoment): readonly Cell[] => cellsIn(worldOf(trace, stepAt(trace, now)));
  const firstOpen = moments.find((moment) => cellsAt(moment).some(({ committed }) => !committed));
  const key = (moment: KeyMoment): string => {
    const open = cellsAt(moment).find(({ committed }) => !committed);
    const marks = open === undefined ? [] : keyMarks(open.era);
    const parts = marks.map(({ id, mark }) => `${print(createElement('svg', { viewBox: markView }, mark))}${t(id)}`);
    return `<p class="key">${parts.join(' ')}</p>\n`;
  };
  const count = ({ story }: StagePart['entry'], world: AnyWorld): string => {
    const { tally } = shownTally(story.tallies(world));
    if (tally === null) return '';
    const quorums = tally.quorums.map(
      (quorum) => `${say(quorum.name)}${print(createElement(QuorumMarks, { quorum, tally, world }))}`,
    );
    return `<p class="tally"><b>${say(tally.of)}</b> ${quorums.join('')}</p>\n`;
  };
  const section = (part: StagePart, now: Instant, { tone }: Claim, text: string, before = ''): string => {
    const picture = print(createElement(PrintedStage, { ...part, now }));
    const heading = `<h2${tone === 'broken' ? ' class="broken"' : ''}>${escaped(part.title)}</h2>`;
    // At an alarm, the count that caused it is over, and the next one would seem to contradict it.
    const tally = tone === 'broken' ? '' : count(part.entry, worldOf(part.trace, stepAt(part.trace, now)));
    return `<section>\n${heading}\n${before}<p>${text}</p>\n${picture}${tally}`;
  };
  const chapters = chaptersIn(run, range);
  const heads = chapters.map(({ title }) => `<li>${say(title)}</li>`);
  const lines = linesOf(input);
  const stepOf = (i: number): number => moments[i]?.scene.step ?? range.to + 1;
  const { name, variant } = protocolNameIn(entry, trace, t);
  const parts = [
    head(title, language, input.font),
    `<p class="protocol">${escaped(variant === '' ? name : t('export.handout.variant', { name, variant }))}</p>\n<h1>${escaped(title)}</h1>\n`,
    `${summary === '' ? '' : `<p>${escaped(summary)}</p>\n`}<ol>${heads.join('')}</ol>\n`,
    `${course('first', lines, range.from - 1, stepOf(0))}<main>\n`,
  ];
  const breathe = breather(work);
  for (const [i, moment] of moments.entries()) {
    const { claim } = moment.scene;
    const part = { run, trace, entry, title: t(claim.says) };
    parts.push(
      section(part, moment.now, claim, say(claim.because)),
      moment === firstOpen ? key(moment) : '',
      course('then', lines, stepOf(i), stepOf(i + 1)),
      sectionEnd,
    );
    work.report((i + 1) / moments.length);
    await breathe();
  }
  const termsIn = chapters.flatMap(({ scenes }) => scenes.flatMap(({ claim }) => claim.terms));
  // A term can have other numbers later, such as how many servers are down now.
  const terms = new Set(termsIn.filter(({ id }, i) => termsIn.findIndex((term) => term.id === id) === i).map(say));
  const writes = writesIn(moments.flatMap(cellsAt), cellsIn(worldOf(trace, stepIndex(-1))));
  if (writes.length > 0) terms.add(escaped(t('export.handout.writes', { writes: writes.join(', ') })));
  terms.add(t('export.handout.cards'));
  if (parts.join().includes('"tally"')) terms.add(t('story.dashed'));
  parts.push('</main>\n');
  parts.push(`<h3>${t('export.handout.terms')}</h3>\n<ul><li>${[...terms].join('</li><li>')}</li></ul>\n`);
  if (typed !== null) {
    const { address, before } = typed;
    const values = { address, act: before === null ? '' : t(before) };
    parts.push(
      `<p class="typed">${escaped(t(`export.handout.${before === null ? 'typed' : 'typedBefore'}`, values))}</p>\n`,
    );
  }
  if (link !== null && !isLocal(link))
    parts.push(`<p class="screen"><a href="${escaped(link)}">${escaped(t('export.handout.open'))}</a></p>\n`);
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
        : `${course(null, lines, other.after, point.step)}${picture}${course('then', lines, point.step, step)}`;
    parts.push(section(other, other.end.at, claim, told(claim), before), sectionEnd);
    await breathe();
  }
  return [...parts, '</body>\n</html>\n'];
}

/** More between two pictures would make a book of a handout. */
const mostLines = 20;
const sectionEnd = '</section>\n';
const policy = "default-src 'none'; style-src 'unsafe-inline'; font-src data:";

const head = (title: string, language: LanguageTag, font: string | null): string => `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(title)}</title>
<style>${font === null ? '' : fontFace(font)}${looks}</style>
</head>
<body>
`;

const looks = `
@page { size: A4; margin: 14mm 16mm; }
body { max-width: 178mm; margin: 0 auto; padding: 6mm 4mm; font: 12pt/1.3 ${narrowSans}; color: #1a2130; background: #fff; text-rendering: geometricPrecision; }
h1 { margin: 0 0 1mm; font-size: 22pt; line-height: 1.15; }
h3 { margin: 0; font-size: 12pt; }
ul { columns: 2; column-gap: 8mm; }
ol, ul { margin: 1mm 0 3mm; padding: 0; font-size: 10pt; list-style: none; }
ol { padding-bottom: 2mm; border-bottom: 0.3mm solid #b9b8b0; }
li { break-inside: avoid; }
ol li { display: inline; font-weight: 600; }
ol li + li::before { content: ' › '; }
a, .tally { color: inherit; }
.typed, .course { color: inherit; font-size: 10pt; overflow-wrap: anywhere; }
.course { margin: 2mm 0; }
h3 { break-after: avoid; }
section { margin: 0 0 2mm; padding-top: 1mm; break-inside: avoid; }
section > svg { width: 92%; }
body > section > svg { width: 66%; }
h2 { margin: 0; font-size: 17pt; line-height: 1.2; }
h1 + p { margin: 0 0 3mm; }
.protocol { margin: 0; font-weight: 600; }
.broken { color: #c62c0f; }
p { margin: 0.5mm 0 1mm; color: #565f6e; }
svg { display: block; width: 100%; height: auto; }
.key svg { display: inline; width: 6mm; margin: 0 1.5mm 0 4mm; vertical-align: -0.8mm; }
.tally svg { display: inline; width: auto; height: 6.5mm; margin: 0 2mm; font-size: 23px; font-weight: 600; vertical-align: -2mm; }
@media print {
  body { max-width: none; padding: 0; }
  .screen { display: none; }
  svg { print-color-adjust: exact; -webkit-print-color-adjust: exact; }
}
`;
