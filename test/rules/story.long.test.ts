import { beforeEach, describe, expect, it } from 'vitest';
import { catalogues } from '../../src/cli/catalogues';
import { shippedLessons } from '../../src/cli/lesson-files';
import { examine } from '../../src/engine/exam/examine';
import { scenarioOf } from '../../src/engine/findings/found-run';
import { createTranslator } from '../../src/engine/i18n/translator';
import { valuesNamedIn } from '../../src/engine/i18n/values-named-in';
import { callsIn } from '../../src/engine/kernel/code';
import { provideSandbox } from '../../src/engine/kernel/decision';
import { worldAt } from '../../src/engine/kernel/run';
import { at, toArray } from '../../src/engine/kernel/vector';
import { openScenario } from '../../src/engine/runs/opening';
import { findingOf } from '../../src/features/own-rule/ui/finding';
import { packages } from '../../src/protocols/packages';
import { rulesToWrite } from '../../src/protocols/rules-to-write';
import { createPlayer } from '../../src/state/player/create-player';
import { hasEnded } from '../../src/state/player/playback/transport';
import { stillClock } from '../../src/state/player/player-fixture';
import { currentScene } from '../../src/state/player/story/told-run';
import { sheetOf } from '../../src/ui/views/algorithm/sheet';
import { candidateOf, entries, rules, sandbox, written } from './fixture';
import data from './testdata/versions.json' with { type: 'json' };

const t = createTranslator('en');
const findingFor = (rule, source) => {
  const candidate = candidateOf(rule, source);
  return findingOf(examine(candidate), candidate, t);
};

beforeEach(() => provideSandbox(sandbox));

describe('a run with a wrong rule', () => {
  it.each(rules.map(({ name }) => name))('tells the call of %s, and no shipped reason', async (rule) => {
    const { source } = data.versions.find((each) => each.rule === rule && each.label === 'wrong');
    const { entry, trace, scenes, crux } = findingFor(rule, source).opening.found;
    const { catalogue } = entry.portrait;
    const own = `${catalogue}.own.${rule}.`;
    const tellsStart = (reason) => /\.(firstDisks|downAtStart)$/.test((reason.parts?.first ?? reason).id);
    const reasons = scenes.flatMap(({ claim }) => claim.because ?? []).filter((reason) => !tellsStart(reason));
    expect.soft(new Set(reasons.map(({ id }) => id.startsWith(own)))).toEqual(new Set([true]));
    expect.soft(scenes.filter(({ claim }) => claim.next || claim.contest)).toEqual([]);
    const named = ['says', 'because'].flatMap((part) => valuesNamedIn(catalogues.en[catalogue][`own.${rule}.${part}`]));
    expect.soft(named.filter((name) => !(name in reasons[0].values))).toEqual([]);
    const narrated = toArray(trace.steps).flatMap((step) => entry.portrait.narrate(trace, step));
    expect.soft(narrated.filter(({ id }) => id.startsWith(`${catalogue}.because.`))).toEqual([]);

    const { algorithms } = await packages.find(({ name }) => name === catalogue).parts.algorithms();
    const { rows } = sheetOf({ algorithm: algorithms[entry.protocol.id], entry, trace, t }, at(trace.steps, crux.step));
    const lit = rows.findIndex(({ look }) => look === 'lit');
    expect([rows[lit]?.writable, rows[lit + 1]?.pieces[0].text]).toEqual([rule, source.split('\n')[0]]);
  });

  it('tells each input once, counts no votes, and offers the drill that the shipped rule passes', () => {
    const { opening, shipped } = findingFor('winsElection', written('winsElection', 'return false;'));
    const { entry, trace, scenes, crux } = opening.found;
    const inputs = toArray(trace.steps)
      .flatMap(callsIn)
      .filter(({ differs }) => differs)
      .map(({ input }) => input.votes);
    expect(inputs.length).toBeGreaterThan(new Set(inputs).size);
    expect.soft(scenes.length).toBeLessThan(30);
    const told = scenes.filter(({ claim }) => claim.kind === 'ownRule');
    expect.soft(told.map(({ claim }) => claim.says.values.votes)).toEqual([...new Set(inputs)]);
    expect.soft(scenes.map(({ claim }) => claim.kind)).not.toContain('enoughVotes');
    expect.soft(entry.story.tallies(worldAt(trace, crux.step))).toEqual([]);
    expect.soft(entry.story.period(trace.head.world).id).toMatch(/own\.vacant$/);
    const player = createPlayer({ entries, scenarios: [scenarioOf(opening.found, '')] }, stillClock(), {
      isWorkbench: false,
    });
    player.getState().play();
    player.getState().toEnd();
    expect.soft([hasEnded(player.getState()), currentScene(player.getState()).claim.kind]).toEqual([true, 'note']);
    const { problem, trace: twin } = openScenario(shipped, { entries });
    expect([problem, twin.setup.code]).toEqual([null, undefined]);
  });

  it('begins with what the disks have accepted before', () => {
    const { source } = data.versions.find(({ id }) => id === 'pickValue/first-report');
    const { because } = findingFor('pickValue', source).opening.found.scenes[0].claim;
    expect(t(because)).toBe('The disks begin with 2: y (A2, A3), 1: x (A1).');
  });

  it('ends with the line of a failed call', () => {
    const { scenes } = findingFor('decide', written('decide', 'throw new Error();')).opening.found;
    expect(scenes.at(-1).claim).toMatchObject({ tone: 'broken', because: { values: { kind: 'thrown', line: '2' } } });
  });
});

it('every rule has a shipped lesson that offers it', () => {
  expect(rulesToWrite.map(({ name }) => name).sort()).toEqual(rules.map(({ name }) => name).sort());
  expect(shippedLessons().map(({ id }) => id)).toEqual(
    expect.arrayContaining(rulesToWrite.flatMap(({ lessons }) => lessons)),
  );
});
