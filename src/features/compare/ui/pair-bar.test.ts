import { describe, expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import type { Place } from '../../../engine/contract/story';
import { createTranslator } from '../../../engine/i18n/translator';
import { instant, processId } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { commandsAfter } from '../../../engine/runs/command-text';
import { placeAt } from '../../../engine/runs/place-at';
import { currentTrace } from '../../../engine/runs/selectors';
import { beforeFirst } from '../../../engine/runs/timeline';
import { plainPlace } from '../../../protocols/shared/story';
import { type Difference, firstOwnAlarm, haveSameFlights, lagsBehind } from '../../../state/page/compare/differences';
import { playerOf } from '../../../state/player/player-fixture';
import { advance } from '../../../state/player/run/advance';
import { toldRun } from '../../../state/player/story/told-run';
import { actsText, differenceText, invitation } from './pair-bar';
import { nextMoment, verdictAt } from './use-differences';

const t = createTranslator('en');
const saying = (text: string): Partial<Place> => ({ stance: [{ id: 'story.plain', values: { text } }] });
const between = (name: string, ...places: readonly [Partial<Place>, Partial<Place>]): Difference => ({
  name,
  places: [
    { ...plainPlace, ...places[0] },
    { ...plainPlace, ...places[1] },
  ],
});

it('the acts that only one run has had are separate sentences, not commands', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\nS3 create /a\nrun 1ms\ncrash S3\nrun settled\n');
  player.getState().toEnd();
  const state = player.getState();
  expect(actsText(commandsAfter(currentTrace(state), beforeFirst, state.entry), state, t)).toBe(
    'A client asks S3: create /a. S3 dies.',
  );
});

it('an act on a message names that message', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\nS3 create /a\ndelay PROPOSAL S3 -> S1 by 50ms\n');
  player.getState().toEnd();
  const state = player.getState();
  const [, ...late] = commandsAfter(currentTrace(state), beforeFirst, state.entry);
  expect(actsText(late, state, t)).toBe('PROPOSAL from S3 to S1 is late.');
});

it('two runs differ in their messages if only one sends its Yes before the disk has it', () => {
  const flightsOf = (rules: string) => {
    const timing = 'timing: {latency: 2ms, disk: 1ms}';
    const player = playerOf(
      `---\nprotocol: two-phase-commit\n${timing}\n${rules}\n---\nC transfer 10\nrun 20ms\n`,
      undefined,
      entries.find(({ protocol }) => protocol.id === 'two-phase-commit'),
    );
    player.getState().toEnd();
    return toldRun(player.getState()).telling.flights;
  };
  const flights = [flightsOf('rules: {prepared-before-yes: off}'), flightsOf('')] as const;
  expect([1500, 2900].map(instant).map((when) => haveSameFlights(flights, [when, when]))).toEqual([true, false]);
});

describe('the sentence about two runs', () => {
  const dead = between('C', { life: 'down' }, saying('waits'));
  const living = between('P1', saying('aborted'), saying('committed'));

  it('names what the living do, and then the others', () => {
    expect(differenceText([dead, living], t)).toBe(
      'P1 differs: “aborted” in run 1, “committed” in run 2. C differs too.',
    );
    expect(differenceText([dead], t)).toBe('C differs: “dead” in run 1, “waits” in run 2.');
  });

  it('does not list a large cluster', () => {
    const many = Array.from({ length: 25 }, (_, i) => ({ ...living, name: `P${i + 1}` }));
    expect(differenceText(many, t)).toContain('P2, P3, P4, …, P25 differ too.');
  });

  it('leaves out the others if the bar has only one line', () => {
    expect(differenceText([dead, living], t, [[], []], true)).toBe(
      'P1 differs: “aborted” in run 1, “committed” in run 2.',
    );
  });

  it('leaves out a role that says the same as the rest', () => {
    const called = { id: 'story.plain', values: { text: 'Follower' } };
    const syncing = between('S1', { called, ...saying('follows S5') }, { called, ...saying('catches up') });
    expect(differenceText([syncing], t)).toBe('S1 differs: “follows S5” in run 1, “catches up” in run 2.');
    const named = between('S1', { called, ...saying('follows S5') }, saying('follows S5'));
    expect(differenceText([named], t)).toBe('S1 differs between the two runs.');
  });

  it('names what is on one disk only, if their words are the same', () => {
    const cell = { slot: 0, era: 1, where: 'disk', committed: true } as const;
    const [short, long] = [
      [{ ...cell, label: '1.1' }],
      [
        { ...cell, label: '1.1' },
        { ...cell, label: '1.2' },
      ],
    ];
    const log = between('S2', { ...saying('follows S5'), cells: short }, { ...saying('follows S5'), cells: long });
    expect(differenceText([log], t)).toBe('S2 has “1.2” only in run 2.');
    const open = [{ ...cell, label: '1.1', committed: false }];
    const state = between('S2', { ...saying('follows S5'), cells: open }, { ...saying('follows S5'), cells: short });
    expect(differenceText([state], t)).toBe('Only in run 2 is the entry “1.1” final for S2.');
    const behind = between('S3', saying('follows S5'), { ...saying('follows S5'), cells: open });
    expect(differenceText([state, behind], t)).toBe('S3 has “1.1” only in run 2. S2 differs too.');
    const newer = between('S2', saying('follows S5'), { ...saying('follows S5'), cells: open });
    expect(differenceText([newer], t)).toBe('S2 has “1.1” only in run 2.');
    const writing = (writes: string) => ({ ...saying('follows S5'), cells: [{ ...cell, label: '1.1', writes }] });
    expect(differenceText([between('S2', writing('/a'), writing('/b'))], t)).toBe(
      'S2 differs: “1.1 /a” in run 1, “1.1 /b” in run 2.',
    );
  });

  it('names only the processes if their words are the same', () => {
    const disk = between('S1', saying('follows S5'), { ...saying('follows S5'), earlier: 2 });
    expect(differenceText([disk], t)).toBe('S1 differs between the two runs.');
    expect(differenceText([], t)).toBe('The processes look the same in both runs.');
    const cut = [[processId(1), processId(2)]] as const;
    expect(differenceText([], t, [cut, []])).toBe('The network is cut only in run 1.');
    expect(differenceText([], t, [cut, [[processId(1), processId(3)]]])).toBe(
      'The network is cut in different places.',
    );
  });
});

describe('a run with an alarm next to one without', () => {
  const runOf = (rule: string) => {
    const acts = 'C transfer 10\nrun until C sends COMMIT\ncrash C\nrun 1s\nstart C\nrun settled\n';
    const entry = entries.find(({ protocol }) => protocol.id === 'two-phase-commit');
    const player = playerOf(
      `---\nprotocol: two-phase-commit\nrules: {in-doubt-waits: ${rule}}\n---\n${acts}`,
      undefined,
      entry,
    );
    player.getState().toEnd();
    return player;
  };
  const runs = [runOf('off'), runOf('on')] as const;
  const states = () => [runs[0].getState(), runs[1].getState()] as const;
  const alarm = at(currentTrace(states()[0]).violations, 0)?.at ?? instant(0);
  const invitationAt = (when: number) => {
    for (const { stopAt } of states()) stopAt(instant(when));
    return invitation(states());
  };

  it('invites to play on at the alarm, and not before', () =>
    expect([alarm - 1, alarm].map(invitationAt)).toEqual([null, { id: 'lock-step.playOn', values: { number: 2 } }]));

  it('stops at its first alarm only', () => {
    const from = states().map((state) => placeAt(currentTrace(state), instant(alarm)));
    const haltOf = (places: typeof from) => advance(places, 1e9, { paceOf: () => 1, isStop: () => false }).halt;
    expect([haltOf(from.slice(0, 1)), haltOf(from)]).toEqual(['violation', 'end']);
  });

  it('parts from it at the alarm at the latest', () => {
    const [off, on] = [toldRun(states()[0]).telling.scenes, toldRun(states()[1]).telling.scenes];
    expect([firstOwnAlarm([off, on]), firstOwnAlarm([off, off])]).toEqual([{ side: 0, at: alarm }, null]);
  });

  const both = (ours: number, theirs: number) => [instant(ours), instant(theirs)] as const;
  const moments = [
    { kind: 'rule', at: both(5, 6) },
    { kind: 'crash', at: both(7, 8) },
    { kind: 'harm', at: both(9, 10) },
  ] as const;
  const verdictOf = (instants: ReturnType<typeof both>, isLagging = false) => {
    const verdict = verdictAt(instants, { side: 0, at: instant(9) }, moments, isLagging);
    return verdict && [t(verdict.says), verdict.back];
  };
  const verdictsOf = (isLagging: boolean) => [4, 5, 9, 10].map((now) => verdictOf(both(now, now), isLagging));

  it('has a verdict at the missing rule and from the alarm on, with a link back to the alarm', () =>
    expect(verdictsOf(false)).toEqual([
      null,
      ['By now run 1 has skipped the rule. Run 2 gets there later.', null],
      ['Only run 1 has gone wrong.', null],
      ['Only run 1 went wrong, earlier.', 9],
    ]));

  it('says so if each run is shown at its own step', () =>
    expect([both(5, 6), both(7, 8), both(7, 7)].map((instants) => verdictOf(instants)?.[0])).toEqual([
      'This is the same step in both runs. Run 2 gets there a moment later.',
      'This is the same crash in both runs. It hits run 2 a moment later.',
      undefined,
    ]));

  it('leads from each moment to the next, and from the last to the missing rule', () => {
    const shown = [both(5, 5), ...moments.map(({ at }) => at)];
    expect(shown.map((instants) => nextMoment(instants, moments)?.kind)).toEqual(['rule', 'crash', 'harm', 'rule']);
  });

  it('does not call the harm the next moment while run 1 waits there', () =>
    expect(nextMoment(both(moments.at(-1)?.at[0] ?? 0, 99), moments)?.kind).toBe('rule'));

  it('leads on from between two moments', () => expect(nextMoment(both(8, 8), moments)?.kind).toBe('harm'));

  it('says that the run with the rule is behind, unless there is more to say', () =>
    expect(verdictsOf(true)).toEqual([
      ['Run 2 is a little behind, because the rule makes it wait.', null],
      ...verdictsOf(false).slice(1),
    ]));
});

it.each([
  ['a later crash', 'crash S1', 3000, true],
  ['a crash that is only some microseconds later', 'crash S1', 2002, false],
  ['an earlier crash', 'crash S1', 1000, false],
  ['a later crash of another server', 'crash S2', 3000, false],
])('the bar knows whether a run with %s only lags behind', (_, text, at, lags) => {
  const acts = (...all: readonly (readonly [string, number])[]) => all.map(([text, at]) => ({ text, at })) as never;
  expect(lagsBehind([acts(['heal', 0], ['crash S1', 2000]), acts(['heal', 0], [text, at])])).toBe(lags);
});
