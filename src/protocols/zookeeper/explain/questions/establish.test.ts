import { describe, expect, it } from 'vitest';
import { messageId, type ProcessId, processId } from '../../../../engine/kernel/ids';
import { inFlight } from '../../../../engine/kernel/intervene';
import { rewind } from '../../../../engine/kernel/run';
import { create, cutOff, goOn, kill, runOf, startUp } from '../../test/run-fixture';
import { awaitedBy } from './establish';
import { answersAlong, contextIn, idsOf, server, situationAt, situationNow, the } from './questions-fixture';

const run = runOf({ servers: 5 }, 3000);

describe('why a leader does not serve yet', () => {
  it('counts the answers for each quorum in turn', () => {
    const told = answersAlong(run, server(5), 'notServing').map(({ world, findings }) => {
      const context = contextIn(world, 5);
      const awaited = context.role?.type === 'leader' ? awaitedBy(context.role, context) : null;
      const found = the(findings, `establish.${awaited?.id}`);
      expect(found.count).toEqual({ have: awaited?.who.length, need: 3 });
      return `${awaited?.id} ${awaited?.who.length}`;
    });
    expect([...new Set(told)]).toEqual(
      expect.arrayContaining([
        'registered 1',
        'registered 2',
        'epochAcks 0',
        'epochAcks 1',
        'epochAcks 2',
        'newLeaderAcks 0',
        'newLeaderAcks 2',
      ]),
    );
  });

  it('explains why servers are missing', () => {
    const elected = goOn(run, kill(5), 600);
    const first = answersAlong(elected, server(4), 'notServing', run.steps.length)[0]?.index ?? -1;
    const cut = goOn(rewind(elected, first), cutOff(4, 1), cutOff(4, 2), 50);
    const found = situationNow(cut, server(4)).answerTo('notServing');
    expect(idsOf(found)).toContain('establish.registered');
    expect(idsOf(found)).toEqual(expect.arrayContaining(['isCutOff', 'isDown']));
  });
});

describe('why a learner does not serve yet', () => {
  it('names the next thing that the learner needs', () => {
    const needs = answersAlong(run, server(1), 'notUpToDate').map(({ findings: [claim] }) => {
      const { id, values } = claim?.sentence ?? { id: '', values: {} };
      return values.message ?? id.replace('zookeeper.question.', '');
    });
    expect([...new Set(needs)]).toEqual(['join.notConnected', 'LEADERINFO', 'diskWrites', 'NEWLEADER', 'UPTODATE']);
  });
});

describe('why a leader still leads without a quorum', () => {
  it('because it counts its followers only at full ticks', () => {
    const apart = goOn(run, cutOff(5, 1), cutOff(5, 2), cutOff(5, 3), 100);
    const found = situationNow(apart, server(5)).answerTo('stillLeads');
    expect(idsOf(found)).toEqual(['leads.unaware', 'leads.limit', 'isCutOff', 'leads.counts']);
    expect(the(found, 'isCutOff').sentence.values.who).toEqual(['S1', 'S2', 'S3']);
    expect(situationNow(run, server(5)).answerTo('stillLeads')).toBeNull();
    const ms = Number(the(found, 'leads.counts').sentence.values.ms);
    const tick = contextIn(apart.head.world, 5).role;
    // A reader does not need "1731.7 ms", and cannot know how long a tick is.
    expect(String(ms)).toMatch(/^\d\d0*$/);
    expect(the(found, 'leads.limit').sentence.values).toEqual({ limit: 5, seconds: 10 });
    const after = contextIn(goOn(apart, 1.05 * ms).head.world, 5).role;
    expect(tick?.type === 'leader' && after?.type === 'leader' ? after.tick - tick.tick : null).toBe(1);
  });
});

describe('why a message has not arrived', () => {
  const first = (trace: typeof run, to: number) => {
    const item = inFlight(trace.head.world).find(
      (each) => each.to === to && each.parcel.type === 'message' && each.parcel.message.type === 'PROPOSAL',
    );
    return { type: 'message', id: item?.id ?? messageId(-1) } as const;
  };

  it('because of a slow link and earlier packets', () => {
    const slow = goOn(
      run,
      { type: 'slowLink', from: 5 as ProcessId, to: 1 as ProcessId, factor: 20 },
      create(5, '/a'),
      create(5, '/b'),
    );
    const items = inFlight(slow.head.world).filter(
      ({ to, parcel }) => to === 1 && parcel.type === 'message' && parcel.message.type === 'PROPOSAL',
    );
    const second = { type: 'message', id: items[1]?.id ?? messageId(-1) } as const;
    const found = situationNow(slow, second).answerTo('notArrived');
    expect(idsOf(found)).toEqual(['message.underWay', 'message.behind', 'message.slowLink', 'message.stream']);
    expect(the(found, 'message.behind').sentence.values.count).toBe(1);
    expect(the(found, 'message.slowLink').sentence.values.factor).toBe(20);
    expect(the(found, 'message.underWay').sentence.values.ms).toBeCloseTo(
      ((items[1]?.at ?? 0) - slow.head.world.now) / 1000,
      0,
    );
    expect(situationNow(slow, second).answerTo('sent')?.[0]?.step).toBe(items[1]?.cause);
  });

  it('because of a cut', () => {
    const sent = goOn(run, create(5, '/a'));
    const held = goOn(sent, cutOff(1, 5));
    const found = situationNow(held, first(held, 1)).answerTo('notArrived');
    expect(idsOf(found)).toEqual(['message.held', 'message.stream']);
    expect(found?.[0]?.step).toBe(held.steps.length - 1);
    const link = situationNow(held, { type: 'link', a: processId(1), b: processId(5) }).answerTo('cut');
    expect(idsOf(link)).toEqual(['isCut', 'message.stream', 'link.held']);
    expect(the(link, 'link.held').sentence.values.count).toBe(
      held.head.world.links.flat().flatMap(({ held: kept }) => kept).length,
    );
    const healed = goOn(held, { type: 'heal', who: [] });
    expect(situationNow(healed, { type: 'link', a: processId(1), b: processId(5) }).asked).toEqual([]);
  });

  it('because its receiver is paused or down', () => {
    const paused = goOn(run, create(5, '/a'), { type: 'pause', process: processId(1) });
    expect(idsOf(situationNow(paused, first(paused, 1)).answerTo('notArrived'))).toContain('message.willWait');
    const down = goOn(run, create(5, '/a'), kill(1));
    expect(idsOf(situationNow(down, first(down, 1)).answerTo('notArrived'))).toContain('message.willBeLost');
  });
});

describe('why a server is where it is', () => {
  it('because of the step that took it there', () => {
    for (const sid of [5, 1]) {
      const found = situationNow(run, server(sid)).answerTo('here');
      const reached = [...run.milestones.tail].find(
        ({ milestone, process }) => milestone === 'leaderElected' && process === sid,
      );
      expect(found?.[0]?.step).toBe(reached?.step ?? 'none');
    }
  });

  it('because its vote beats the others', () => {
    const found = situationNow(run, server(5)).answerTo('here');
    expect(found?.map(({ sentence }) => sentence)).toContainEqual({
      id: 'zookeeper.question.leads.beats',
      values: { name: 'S5', other: 'S4', component: 'id' },
    });
  });

  it.each([
    ['down.crash', [kill(1)], 0],
    ['down.die', [kill(1), { type: 'die', process: processId(1) }], 1],
    ['down.wipe', [{ type: 'wipe', process: processId(1) }], 0],
    ['down.crash', [kill(1), startUp(1), kill(1)], 2],
    ['down.crash', [kill(1), { type: 'wipe', process: processId(1) }], 0],
  ] as const)('because of an act: %s', (id, acts, by) => {
    const down = goOn(run, ...acts);
    const found = situationNow(down, server(1)).answerTo('down');
    expect(the(found, id).step).toBe(run.steps.length + by);
  });

  it('because it has never started', () => {
    const never = runOf({ servers: 3, start: 'none' }, startUp(1), 5);
    expect(idsOf(situationNow(never, server(2)).answerTo('down'))).toEqual(['down.neverStarted', 'down.disk']);
    expect(situationAt(never, -1, server(1)).answerTo('down')).toHaveLength(2);
  });
});
