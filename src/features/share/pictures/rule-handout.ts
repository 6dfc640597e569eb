import { createElement } from 'react';
import type { Claim } from '../../../engine/contract/story';
import { rulesText } from '../../../engine/findings/check-words';
import { ownCheckText, remarkText } from '../../../engine/findings/words';
import type { Instant } from '../../../engine/kernel/ids';
import { placeAt } from '../../../engine/runs/place-at';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import type { Moment } from '../../../engine/runs/two-runs';
import { escaped } from '../../../engine/text/markup';
import { momentsIn, stopsOfPair } from '../../../state/page/compare/lock-step';
import type { Pair } from '../../../state/page/compare/pair';
import type { PlayerState } from '../../../state/player/contract';
import { moved } from '../../../state/player/playback/transport';
import { currentScene, toldRun } from '../../../state/player/story/told-run';
import { pageSizes } from '../../../ui/layout/designs';
import { layoutOf } from '../../../ui/layout/layout-of';
import { PrintedStage } from '../../../ui/page/printed-stage';
import { toldTallies } from '../../compare/ui/told-tallies';
import type { Easel } from './easel';
import { type Sheet, sheetOf } from './handout-sheet';

/** Half a sheet is about as wide as a phone. */
const half = layoutOf({
  box: { width: pageSizes.phone.width, height: 230 },
  kind: 'phone',
  parts: { messages: true, cards: 'whole' },
}).stage;

/** The handout of two runs that differ only in a rule: the stops of a talk in two columns, with pictures of the key moments. */
export function ruleHandout(
  pair: Pair,
  sheet: Sheet,
  easel: Easel,
  diagrams: readonly string[] = [],
): readonly string[] {
  const { t, entry } = sheet;
  const runs = pair.runs.map((run) => run.getState());
  const { rulesOff } = currentTrace(pair.runs[0].getState()).setup;
  const { say, print, viewAt, head, tallyOf, termsOf, foot } = sheetOf(sheet, easel);
  const stops = stopsOfPair(pair).map((stop) => ({
    moment: momentsIn(pair).find(({ at }) => at === stop),
    states: runs.map((state, side) => stateAt(state, stop[side] ?? state.playhead)),
  }));
  const claims = stops.map(({ states }) => states.flatMap((state) => currentScene(state)?.claim ?? []));
  const told = ({ says, because, tone }: Claim): string =>
    `<div><b class="${tone}">${say(says)}</b> ${say(because)}</div>`;
  const texts = claims.map((both) => both.map(told));
  const picture = (state: PlayerState, moment?: Moment): string => {
    const part = { run: toldRun(state), trace: currentTrace(state), entry, title: state.title };
    const stage = print(
      createElement(PrintedStage, { ...part, measures: half, markedDisk: moment?.otherDisk, now: state.playhead }),
    );
    return stage + tallyOf(toldTallies(state), worldAtPlayhead(state)) + viewAt(part, state.playhead);
  };
  const harm = stops.findLastIndex(({ moment }) => moment);
  // If more goes wrong after the first alarm, the end needs a picture too.
  const end = texts.at(-1)?.[0] === texts[harm]?.[0] ? harm : stops.length - 1;
  const isPictured = (i: number): boolean => stops[i]?.moment !== undefined || i === end;
  const rows = stops.map(({ moment, states }, i): Row => {
    const both = texts[i] ?? [];
    const pictured = stops.findIndex((_, k) => k >= i && isPictured(k));
    if (pictured === i) return { cells: both, pictures: states.map((state) => picture(state, moment)) };
    return { cells: both.map((text, side) => ([i - 1, pictured].some((k) => text === texts[k]?.[side]) ? '' : text)) };
  });
  const titles = ['without', 'with'].map((id) => t(`lock-step.${id}`, { count: rulesOff.length }));
  // An alarm hides all later news of its run. An empty cell would say that they need the rule.
  const alarm = claims.findIndex(([ours]) => ours?.tone === 'broken');
  const untold = { cells: [`<div>${t('export.handout.untold')}</div>`, ''] };
  if (alarm >= 0 && alarm < rows.length - 1) rows.splice(alarm + 1, 0, untold);
  const lesson = rulesOff.flatMap((rule) => escaped(remarkText(entry, { rule, remark: 'lesson' }, t)) || []);
  const body = [...rows.reduce(joined, []), { cells: runs.map(({ summary }) => `<b>${escaped(summary)}</b>`) }]
    .map(markupOf)
    .join('');
  const worlds = stops.flatMap(({ states }) => states.map(worldAtPlayhead));
  const drawn = stops.flatMap(({ states }, i) => (isPictured(i) ? states : []));
  const hasArrow = drawn
    .map(worldAtPlayhead)
    .some((world) => world.processes.some((process) => entry.story.place(process, world).hasArrow));
  const key = ['entries', ...(hasArrow ? ['arrow'] : [])].map((name) => ownCheckText(entry, name, t));
  return [
    head(`“${rulesText(entry, rulesOff, t)}”`),
    `<p>${lesson.join(' ')}</p>\n<p>${t('export.handout.rule')}</p>\n`,
    `<table>\n<thead>${sideBySide(titles)}</thead>\n${body}</table>\n`,
    `<p>${key.join(' ')}</p>\n`,
    termsOf(claims.flat(), worlds),
    ...diagrams.flatMap((html, side) => [`<h1>${titles[side]}</h1>\n`, html]),
    foot,
  ];
}

const stateAt = (state: PlayerState, when: Instant): PlayerState => ({
  ...state,
  ...moved(state, placeAt(currentTrace(state), when)),
});

interface Row {
  readonly cells: readonly string[];
  readonly pictures?: readonly string[];
}

const isApart = ({ cells: [ours, theirs], pictures }: Row): boolean => !pictures && ours !== theirs;

/** While the runs say different things, each continues in its own cell. */
function joined(rows: readonly Row[], row: Row): readonly Row[] {
  const last = rows.at(-1);
  if (!row.cells.some(Boolean)) return rows;
  if (!last || !isApart(last) || !isApart(row)) return [...rows, row];
  return rows.with(-1, { cells: last.cells.map((cell, side) => cell + row.cells[side]) });
}

/** What both runs say is printed once. */
function markupOf(row: Row): string {
  const { cells, pictures } = row;
  if (pictures) return `<tbody class="moment">${sideBySide(cells)}${sideBySide(pictures)}</tbody>\n`;
  return `<tbody>${isApart(row) ? sideBySide(cells) : `<tr><td colspan="2">${cells[0]}</td></tr>`}</tbody>\n`;
}

const sideBySide = (cells: readonly string[]): string => `<tr><td>${cells.join('</td><td>')}</td></tr>`;
