import { describe, expect, it } from 'vitest';
import type { Receipt } from '../../src/engine/contract/receipt';
import { createTranslator } from '../../src/engine/i18n/translator';
import { rewind } from '../../src/engine/kernel/run';
import { last } from '../../src/engine/kernel/vector';
import { outageOf, outageText } from '../../src/engine/story/outage';
import { heardText, lastCallOf, lastReceipts, tagOf } from '../../src/engine/story/receipts';
import { tell } from '../../src/engine/story/telling';
import { runOf } from './runs';

const words = createTranslator('en');

/** What the client has heard, and the tag after a bar. A red tag ends with an exclamation mark. */
function shown(receipt: Receipt): string {
  const tag = tagOf(receipt);
  const heard = `${words(heardText(receipt.heard))} ${receipt.answer ?? ''}`.trim();
  return tag === null ? heard : `${heard} | ${words(tag.sentence)}${tag.isRed ? '!' : ''}`;
}

const zookeeper = 'servers: 3';
const clients = 'servers: 3; clients: {A: {servers: [S3, S1], shuffle: off}}';
const raft = 'protocol: raft; servers: 3';
const twoPhase = 'protocol: two-phase-commit';
const rest = 'run 1ms; run settled';
const alone = 'isolate leader; leader set x 1; run 10ms; crash leader';

describe('a receipt', () => {
  it.each([
    ['waiting', zookeeper, 'S3 create /a'],
    ['no answer', zookeeper, 'S3 create /a; crash S3; run 20ms'],
    ['no answer | took effect', zookeeper, `S3 create /a; crash S3; ${rest}`],
    ['no answer | dropped', zookeeper, 'S3 create /a; die S3'],
    ['OK, OK x', zookeeper, `S3 create /a x; ${rest}; S1 get /a`],
    ['no answer', zookeeper, 'crash S1; S1 get /a'],
    ['refused NONODE, no answer | dropped', zookeeper, `S3 delete /a; ${rest}; S3 delete /a; crash S3; ${rest}`],
    ['OK', zookeeper, `S3 create /a; ${rest}; wipe S3; start S3; ${rest}`],
    ['OK | lost!, OK', zookeeper, `S3 create /a; ${rest}; wipe all; start all; ${rest}; S3 create /a; ${rest}`],
    ['OK | lost!', `${zookeeper}; rules: {majority-commits: off}`, `isolate S3; S3 create /a; ${rest}; heal; ${rest}`],
    ['no answer | took effect', clients, `A create /a; run committed; die S3; ${rest}`],
    [
      'OK, OK, no answer',
      clients,
      `A create /a; A create /a/b; ${rest}; A deleteall /a; run proposed; crash S3; ${rest}`,
    ],
    ['waiting | cannot commit', raft, 'isolate leader; leader set x 1; run 1s'],
    ['no answer', raft, alone],
    [
      'no answer | took effect, OK, OK 2',
      `${raft}; config: {snapshotAfter: 1}`,
      `leader set x 1; crash leader; ${rest}; leader set x 2; ${rest}; leader get x; ${rest}`,
    ],
    ['no answer | dropped, OK', `${raft}; config: {snapshotAfter: 1}`, `${alone}; ${rest}; leader set x 1; ${rest}`],
    ['no answer | took effect', 'protocol: raft', `leader remove S1; crash leader; ${rest}`],
    ['waiting', raft, 'by hand; leader set x 1; deliver all AppendEntries; run 1s'],
    ['OK, OK x | other value', 'protocol: paxos', `P1 propose x; ${rest}; P2 propose y; ${rest}`],
    ['OK | lost!', 'protocol: paxos', `P1 propose x; ${rest}; wipe all`],
    ['no answer', 'protocol: multi-paxos', `isolate leader; leader propose x; run 10ms; crash leader; ${rest}`],
    ['waiting | 3 blocked!', 'protocol: paxos-commit; acceptors: 1', `P1 transfer 1; run requested; crash C; ${rest}`],
    ['OK | 3 blocked!', twoPhase, `C transfer 1; run decided; crash C; ${rest}`],
    ['OK | partly lost!', twoPhase, `C transfer 1; ${rest}; wipe P2`],
    ['OK | lost!', twoPhase, `C transfer 1; ${rest}; wipe P1 P2 P3`],
    [
      'no answer | partly lost!',
      'protocol: three-phase-commit',
      'C transfer 1; run preCommitted P3; crash C; run 1s; wipe P2',
    ],
    ['OK | partly lost!', 'protocol: paxos-commit', `P1 transfer 1; ${rest}; wipe P2`],
    ['OK | lost!', 'protocol: paxos-commit', `P1 transfer 1; ${rest}; wipe all`],
    ['OK | partly lost!', 'protocol: saga', `O order 2; ${rest}; wipe O; start O`],
    ['OK | partly lost!', 'protocol: tcc', `O order 2; ${rest}; wipe S`],
    ['OK | partly lost!, OK', 'protocol: outbox', `O order 1; ${rest}; wipe O; start O; O order 1; ${rest}`],
    ['OK | lost!', 'protocol: saga', `O order 2; ${rest}; wipe all`],
    ['OK | lost!', 'protocol: outbox', 'isolate O; O order 1; run placed; run 5ms; wipe O'],
    ['no answer | partly lost!', 'protocol: saga', 'O order 2; run applied; wipe O'],
    ['refused CANCELLED', 'protocol: saga', `O order 4; ${rest}; wipe O`],
    ['begun', raft, 'S1 transfer S2'],
    ['begun | took effect', raft, `S1 transfer S2; ${rest}; crash S2; ${rest}`],
    ['begun', raft, 'crash S2; S1 transfer S2; run 100ms'],
    ['begun | failed', raft, `crash S2; S1 transfer S2; ${rest}`],
    ['begun | failed', raft, `crash S2; S1 transfer S2; die S1; start S2; timer S2 electionTimeout in 0ms; ${rest}`],
    ['begun | failed, OK', raft, 'crash S2; S1 transfer S2; run 20ms; S1 transfer S1'],
    ['begun | failed, begun | took effect', raft, `crash S2; S1 transfer S2; S1 transfer S3; ${rest}`],
    ['begun | took effect, begun | took effect', raft, `S1 transfer S2; S1 transfer S2; ${rest}`],
    [
      'begun | failed, begun | took effect',
      raft,
      `crash S2; S1 transfer S2; ${rest}; start S2; ${rest}; S1 transfer S2; ${rest}`,
    ],
    ['refused NOTLEADER', raft, 'S2 transfer S3'],
    ['OK | lost!', `${twoPhase}; rules: {decision-before-sent: off}`, `C transfer 1; run decided; restart C; ${rest}`],
    ['no answer', 'protocol: three-phase-commit', 'C transfer 1; run until C sends PreCommit; crash C; run aborted'],
    ['no answer | took effect', 'protocol: three-phase-commit', `C transfer 1; run preCommitted P3; crash C; ${rest}`],
    [
      'no answer | inconsistent!',
      'protocol: three-phase-commit',
      `C transfer 1; run preCommitted P3; crash C; ${rest}; start C; ${rest}`,
    ],
    ['no answer | half done', 'protocol: saga', `O order 1; run applied; crash O; ${rest}`],
    ['no answer | dropped, OK', 'protocol: saga', `O order 1; restart O; ${rest}; O order 1; ${rest}`],
    ['OK | partly lost!', 'protocol: outbox; rules: {same-transaction: off}', 'O order 1; run placedAlone; crash O'],
  ])('reads “%s” with %s after %s', (expected, setup, commands) => {
    const { trace, entry } = runOf(setup, commands);
    expect(lastReceipts(trace, entry, 3).map(shown).join(', ')).toBe(expected);
  });

  it.each([
    [/^create .*: waiting$/, 'run proposed'],
    [/^create .*: waiting \| took effect$/, 'run committed'],
    [/^create .*: no answer \| took effect$/, 'run committed; die S3; run disconnected'],
    [/^create .*: no answer \| dropped$/, 'run proposed; die S3; run disconnected'],
    [/^ls .*: OK \[.+\]$/, rest],
    [/^get \/none: refused NONODE$/, `${rest}; A get /none; ${rest}`],
  ])('of the last call of a client with a recipe reads %s', (expected, commands) => {
    const { trace, entry } = runOf(`${clients}; znodes: {/lock: ""}`, `A recipe lock /lock; ${commands}`);
    const receipt = lastCallOf(trace, entry, trace.setup.processes.at(-1).id);
    expect(`${words(receipt.name)}: ${shown(receipt)}`).toMatch(expected);
  });
});

describe('the outage', () => {
  it.each([
    [/^$/, zookeeper, `crash S1; ${rest}`],
    [/^Last outage: 2\d0 ms$/, zookeeper, `crash S3; ${rest}`],
    [/^Last outage: \d+(\.\d)? s$/, zookeeper, `die S3; ${rest}`],
    [/^No writes for now$/, zookeeper, 'crash S1 S2'],
    [/^Last outage: 2\d0 ms$/, clients, `crash S3; ${rest}`],
    [/^No writes for now$/, clients, 'crash S1 S2'],
    [/^No writes for \d+ ms$/, raft, 'isolate leader; run 100ms'],
    [/^No writes for now$/, raft, 'partition S1 / S2 / S3'],
    [/^Last outage: \d+ ms$/, 'protocol: multi-paxos', `crash leader; ${rest}`],
    [/^No writes for now$/, 'protocol: paxos', 'crash A1 A2'],
    [/^Last outage: 1\d\d ms$/, raft, 'latency S1 S2 480ms; latency S1 S3 480ms; run 2s'],
    [/^Last outage: \d\d ms$/, raft, 'latency S1 S2 480ms; run 100ms; S1 transfer S3; run 100ms'],
    [/^Last outage: 19(\.\d)? s$/, zookeeper, 'latency S3 S1 9s; latency S3 S2 9s; run 40s'],
    [/^No writes for 1 s$/, zookeeper, 'slow disk S1 9000x; slow disk S2 9000x; run 1s; crash S3'],
    [/^Last outage: 2\d0 ms$/, zookeeper, 'latency S3 S1 9ms; latency S3 S2 9ms; run 1s; crash S3; run 1s'],
    [/^$/, twoPhase, 'crash C'],
    [/^$/, 'protocol: paxos-commit', 'crash all'],
    [/^$/, 'protocol: saga', 'crash O'],
  ])('reads %s with %s after %s', (expected, setup, commands) => {
    const { trace, entry } = runOf(setup, commands);
    const outage = outageOf(trace, entry, tell(trace, entry.story));
    const parts = outage === null ? [] : Object.values(outageText(outage, trace.head.world.now));
    expect(parts.map((part) => words(part)).join(' ')).toMatch(expected);
  });

  it('begins with the crash, and does not know its end before that has come', () => {
    const { trace, entry } = runOf(zookeeper, `crash S3; ${rest}`);
    const { step } = last(trace.interventions);
    const [before, after] = [step - 1, step].map((each) =>
      outageOf(rewind(trace, each), entry, tell(trace, entry.story)),
    );
    expect([before, after]).toEqual([null, { state: 'running', from: rewind(trace, step).head.world.now }]);
  });
});
