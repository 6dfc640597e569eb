import { describe, expect, it } from 'vitest';
import { toArray } from '../../../engine/kernel/vector';
import { raftEntry } from '../entries';
import { played } from './played';

const run = (settings, commands) => played(`---\nprotocol: raft\n${settings}\n---\n${commands}`);
const leadersOf = (trace) => toArray(trace.milestones).filter(({ milestone }) => milestone === 'leaderElected').length;
const { readSetup, writeSetup } = raftEntry.dialect;

describe('a leader with a slow disk', () => {
  const slowWrite = 'run settled\nslow disk leader 400x\nleader set x 1\nrun 2s';

  it.each([1, 2, 3])('loses its office over one write if its heartbeats wait (seed %i)', (seed) => {
    expect(leadersOf(run(`seed: ${seed}\nconfig: {heartbeatsWait: on}`, slowWrite))).toBe(2);
    expect(leadersOf(run(`seed: ${seed}`, slowWrite))).toBe(1);
  });

  it('keeps it while it has nothing to write', () => {
    expect(leadersOf(run('config: {heartbeatsWait: on}', 'run settled\nslow disk leader 400x\nrun 2s'))).toBe(1);
  });
});

describe('timing.loss', () => {
  it('loses about that share of the messages', () => {
    const steps = toArray(run('timing: {loss: 10%}', 'run 10s').steps);
    const lost = steps.filter(({ occurrence }) => occurrence.type === 'lost').length;
    const arrived = steps.filter(({ occurrence }) => occurrence.event?.kind === 'message').length;
    expect(lost / (lost + arrived)).toBeCloseTo(0.1, 1);
  });

  it.each(['10', '100%', '-1%', 'some'])('refuses %s', (loss) => {
    expect(readSetup({ timing: { loss } }).problems).toEqual([
      { path: ['timing', 'loss'], found: loss, expected: 'scenario.share' },
    ]);
  });
});

it('writes the loss and heartbeatsWait only if they are set, so that old links keep their checksums', () => {
  const written = (fields) => writeSetup(readSetup(fields).value);
  const plain = written({ timing: { loss: '0%' }, config: { heartbeatsWait: 'off' } });
  expect(JSON.stringify(plain)).not.toMatch(/loss|heartbeatsWait/);
  expect(written({ timing: { loss: '0.5%' }, config: { heartbeatsWait: 'on' } })).toMatchObject({
    timing: { loss: '0.5%' },
    config: { heartbeatsWait: 'on' },
  });
});
