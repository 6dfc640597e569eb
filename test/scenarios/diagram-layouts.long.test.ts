import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { readScript } from '../../src/engine/scenario/read-script';
import { textWidth } from '../../src/engine/text/text-width';
import { chartsOf } from '../../src/ui/views/states/charts';
import { overlap, type Rect, stripsOf } from '../../src/ui/views/states/geometry';
import { groupHead, padding } from '../../src/ui/views/states/measure-drawing';
import { type Figure, sheetsOf } from '../../src/ui/views/states/sheets';
import { labelSize, nameSize, type Wording, wordingOf } from '../../src/ui/views/states/wording';

/** One scenario for each set of diagrams. */
const cases = new Map(
  shippedScenarios().map(({ id, path }) => {
    const { entry, setup } = readScript({ file: id, text: readFileSync(path, 'utf8') }, entries).script;
    const diagrams = entry.portrait.diagrams(setup).filter(({ processes }) => processes.length > 0);
    const key = diagrams.flatMap(({ drawings }) => drawings[0].states.map((state) => state.id)).join();
    return [key, { id, diagrams, portrait: entry.portrait }];
  }),
);

const boxes = [
  { name: 'laptop', width: 1360, height: 262, leastFont: 13 },
  { name: 'projector', width: 1200, height: 214, leastFont: 12 },
  { name: 'half', width: 664, height: 218, leastFont: 11 },
  { name: 'phone', width: 358, height: 375, leastFont: 11 },
];

const projected = [
  { name: 'band', width: 1200, height: 214, leastText: 24 },
  { name: 'half', width: 584, height: 200, leastText: 24 },
  { name: 'full', width: 1200, height: 544, leastText: 24 },
  { name: 'full laptop', width: 1520, height: 616, leastText: 30.4 },
];

describe.each([...cases.values()])('the diagrams of $id', ({ diagrams, portrait }) => {
  it.each(languages)('fit every box in %s, and nothing covers a label or a state', (language) => {
    const wording = wordingOf(createTranslator(language), portrait);
    const problems = boxes.flatMap((box) =>
      sheetsOf(diagrams, box, wording).flatMap(({ scale, figures }) => {
        const parts = figures.flatMap((figure) => partsOf(figure, wording));
        const bounds = { x: 0, y: 0, width: box.width / scale, height: box.height / scale };
        return [
          ...(scale * labelSize < box.leastFont ? [`${figures[0].diagram.name} has the scale ${scale}`] : []),
          ...parts
            .filter((part) => overlap(part, bounds) < part.width * part.height - 1)
            .map(({ name }) => `${name} is outside`),
          ...collisionsOf(parts),
        ].map((problem) => `${box.name}: ${problem}`);
      }),
    );
    expect(problems).toEqual([]);
  });

  it.each(languages)('show each state in large text in %s, and nothing covers a label or a state', (language) => {
    const wording = wordingOf(createTranslator(language), portrait);
    const problems = projected.flatMap(({ name, leastText, ...box }) => {
      const charts = chartsOf(diagrams, box, wording, { leastText, isWhole: false });
      return diagrams.flatMap((diagram) =>
        // Other drawings leave out states that the run cannot reach.
        [...diagram.drawings[0].shownAs]
          .filter(([, id]) => diagram.drawings.every(({ states }) => states.some((each) => each.id === id)))
          .flatMap(([state, id]) => {
            const { scale, figures } = charts.sheetFor(diagram, { state, move: undefined });
            const { drawing } = figures.find((figure) => figure.diagram === diagram);
            return [
              ...(drawing.states.some((each) => each.id === id) ? [] : [`${id} is missing`]),
              ...(scale * labelSize < leastText - 0.01 ? [`${id} has text of ${scale * labelSize}`] : []),
              ...collisionsOf(figures.flatMap((figure) => partsOf(figure, wording))),
            ].map((problem) => `${name}: ${problem}`);
          }),
      );
    });
    expect([...new Set(problems)]).toEqual([]);
  });

  // Only the name of a message stays as the chart writes it.
  it('have a text for each state and each cause', () => {
    const { name, cause } = wordingOf(createTranslator('zh-CN'), portrait);
    const texts = diagrams
      .flatMap(({ drawings }) => drawings)
      .flatMap(({ states, arrows }) => [
        ...states.map(({ id }) => name(id)),
        ...arrows.flatMap(({ label, causes }) => [label ?? [], ...causes.values()].flat().map(cause)),
      ]);
    expect(texts.filter((text) => /^[a-z]\w*$/.test(text) && text !== 'doCommit')).toEqual([]);
  });
});

interface Part extends Rect {
  readonly name: string;
  readonly isLine?: true;
}

function partsOf({ drawing, rectOf, routeOf, at }: Figure, wording: Wording): readonly Part[] {
  const states = drawing.states.map((state) => {
    const head = { width: padding + textWidth(wording.name(state.id), nameSize, true), height: groupHead };
    return { ...rectOf(state), ...(state.isGroup && head), name: state.id };
  });
  const arrows = drawing.arrows
    .filter(({ label }) => label !== null)
    .flatMap((arrow) => {
      const { label, points } = routeOf(arrow);
      return [label, ...stripsOf(points).map((strip) => ({ ...strip, isLine: true }))].map((part) => ({
        ...part,
        name: arrow.id,
      }));
    });
  return [...states, ...arrows].map((part) => ({ ...part, x: part.x + at[0], y: part.y + at[1] }));
}

/** Lines may cross each other, and run through their own label. */
const collisionsOf = (parts: readonly Part[]): readonly string[] =>
  parts.flatMap((a, i) =>
    parts
      .slice(0, i)
      .filter((b) => a.name !== b.name && overlap(a, b) > (a.isLine && b.isLine ? 5 : 1))
      .map((b) => `${a.name} covers ${b.name}`),
  );
