import { createElement } from 'react';
import type { Cell, Claim, Tally } from '../../../engine/contract/story';
import type { LanguageTag } from '../../../engine/i18n/languages';
import { type Instant, stepIndex } from '../../../engine/kernel/ids';
import type { Sentence } from '../../../engine/kernel/sentence';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { worldOf } from '../../../engine/runs/selectors';
import { protocolNameIn } from '../../../engine/story/protocol-name';
import { fontFace, narrowSans } from '../../../engine/text/fonts';
import { escaped } from '../../../engine/text/markup';
import { PrintedBand } from '../../../ui/band/printed-band';
import { QuorumMarks } from '../../../ui/caption/quorum-marks';
import { isLocal } from '../../../ui/files/is-local';
import type { PrintedView } from '../../../ui/layout/printed-view';
import { shownTally } from '../../../ui/stage/places-of';
import type { Easel } from './easel';
import { type PrintLook, printer } from './printed';
import type { StagePart } from './stage-svg';
import { writesIn } from './writes-in';

export interface Sheet extends Pick<StagePart, 'entry' | 'trace'> {
  /** Opens the run on the page. Null if there is no link. The handout leaves out a link that only this computer can open. */
  readonly link: string | null;
  /** The font of the page as a data URL, because the file loads nothing. Null: the reader's own. */
  readonly font: string | null;
  readonly language: LanguageTag;
  readonly t: PrintLook['t'];
  /** The view below each stage. */
  readonly View?: PrintedView | undefined;
}

/** The parts of a handout, as HTML. */
export function sheetOf({ entry, trace, link, font, language, t, View }: Sheet, easel: Easel) {
  const say = (sentence: Sentence | null): string => (sentence === null ? '' : escaped(t(sentence)));
  const print = printer({ theme: 'light', t }, easel);
  const viewAt = (part: StagePart, now: Instant): string =>
    View ? print(createElement(PrintedBand, { ...part, now, View, isNarrow: true })) : '';
  const cellsIn = (world: AnyWorld): readonly Cell[] =>
    world.processes.flatMap((process) => entry.story.place(process, world).cells);
  const head = (title: string): string => {
    const { name, variant } = protocolNameIn(entry, trace, t);
    const protocol = variant === '' ? name : t('export.handout.variant', { name, variant });
    return `${fileHead(title, language, font)}<p class="protocol">${escaped(protocol)}</p>\n<h1>${escaped(title)}</h1>\n`;
  };
  let hasTally = false;
  const tallyOf = (tallies: readonly Tally[], world: AnyWorld): string => {
    const { tally } = shownTally(tallies);
    if (tally === null) return '';
    hasTally = true;
    const quorums = tally.quorums.map(
      (quorum) => `${say(quorum.name)}${print(createElement(QuorumMarks, { quorum, tally, world }))}`,
    );
    return `<p class="tally"><b>${say(tally.of)}</b> ${quorums.join('')}</p>\n`;
  };
  /** Call it last, because it also explains the tallies that were printed. */
  const termsOf = (claims: readonly Claim[], worlds: readonly AnyWorld[]): string => {
    const all = claims.flatMap((claim) => claim.terms);
    // A term can have other numbers later, such as how many servers are down now.
    const terms = new Set(all.filter(({ id }, i) => all.findIndex((term) => term.id === id) === i).map(say));
    const writes = writesIn(worlds.flatMap(cellsIn), cellsIn(worldOf(trace, stepIndex(-1))));
    if (writes.length > 0) terms.add(escaped(t('export.handout.writes', { writes: writes.join(', ') })));
    terms.add(t('export.handout.cards'));
    if (hasTally) terms.add(t('story.dashed'));
    return `<h3>${t('export.handout.terms')}</h3>\n<ul><li>${[...terms].join('</li><li>')}</li></ul>\n`;
  };
  const opener =
    link === null || isLocal(link)
      ? ''
      : `<p class="screen"><a href="${escaped(link)}">${escaped(t('export.handout.open'))}</a></p>\n`;
  return { say, print, viewAt, head, tallyOf, termsOf, foot: `${opener}</body>\n</html>\n` };
}

const policy = "default-src 'none'; style-src 'unsafe-inline'; font-src data:";

const fileHead = (title: string, language: LanguageTag, font: string | null): string => `<!doctype html>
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
ul { margin: 1mm 0 3mm; padding: 0; font-size: 10pt; list-style: none; }
li { break-inside: avoid; }
a, .tally { color: inherit; }
h1, h3 { break-after: avoid; }
@supports (-moz-appearance: none) { @media print { h3 { margin-bottom: -5em; padding-bottom: 5em; break-inside: avoid; } } }
h1 + p { margin: 0 0 3mm; }
.protocol { margin: 0; font-weight: 600; }
.broken { color: #c62c0f; }
p { margin: 0.5mm 0 1mm; color: #565f6e; }
:where(:not(svg, g)) > svg { display: block; width: 100%; height: auto; overflow: visible; }
figure { margin: 0; break-inside: avoid; }
.tally svg { display: inline; width: auto; height: 6.5mm; margin: 0 2mm; font-size: 23px; font-weight: 600; vertical-align: -2mm; }
table { width: 100%; margin-bottom: 3mm; border-collapse: collapse; table-layout: fixed; font-size: 10pt; }
thead { font-size: 14pt; font-weight: 700; }
tbody { break-inside: avoid; border-bottom: 0.2mm solid #dddcd5; }
td { padding: 0.8mm 2mm; vertical-align: top; }
td + td { border-left: 0.2mm solid #b9b8b0; }
td[colspan] { text-align: center; }
.moment div b { display: block; font-size: 12pt; }
@media print {
  body { max-width: none; padding: 0; }
  .screen { display: none; }
  svg { print-color-adjust: exact; -webkit-print-color-adjust: exact; }
}
`;
