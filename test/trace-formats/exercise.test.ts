import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { stepRowsOf, written } from './report-parts';

const runOf = (name) => readFileSync(new URL(`row-runs/${name}.txt`, import.meta.url), 'utf8');
const scenarioOf = (lines) => `---; ${lines}`.replaceAll('; ', '\n');
const from = (step) => ({ range: { from: step - 1, to: Number.POSITIVE_INFINITY } });

/** The text of an exercise that gives its messages, and the events of its rows. */
async function paperOf(scenario, more = {}) {
  const text = await written(scenario, 'markdown', { isExercise: true, givesMessages: true, ...more });
  return {
    text: text.replace(/\*\*|\\/g, '').replaceAll('\u00a0', ' '),
    events: stepRowsOf(text).map((row) => row[1]),
  };
}

describe('an exercise can be solved from its paper', () => {
  it('says that the first AppendEntries to a restarted leader is empty', async () => {
    const { events } = await paperOf(runOf('old-leader-returns'));
    expect(events.slice(events.indexOf('S5 restarts.') + 1)).toEqual([
      expect.stringMatching(/^S3 → S5; AppendEntries term 2, .*entries \[\], leaderCommit/),
      expect.stringMatching(/^S5 → S3; AppendEntries reply term 2, success true/),
      expect.stringMatching(/^S3 → S5; AppendEntries term 2, prevLogIndex 2, .*entries \[no-op/),
    ]);
  });

  it('says that nextIndex advances early only if it does', async () => {
    const asInFigure2 = runOf('old-leader-returns').replace('servers:', 'config: {sending: figure2}\n$&');
    expect((await paperOf(runOf('old-leader-returns'))).text).toContain('nextIndex advances as soon as');
    expect((await paperOf(asInFigure2)).text).not.toContain('nextIndex advances as soon as');
  });

  it('has one blank for a heartbeat whose copies differ only in their age', async () => {
    const { events } = await paperOf(runOf('old-leader-returns'), { givesMessages: false });
    expect(events[8]).toBe('S5 → S1, S2 sent before row 7; S5 → S3, S4; ________');
  });

  it('has a blank for each different message of a row', async () => {
    const { events } = await paperOf(runOf('old-vote'), { givesMessages: false });
    expect(events).toContain('S1–S3 → S5; ________; S4 → S5; ________');
  });

  it('prints the state in an old vote, which its sender has left', async () => {
    const { events } = await paperOf(runOf('old-vote'));
    expect(events[events.indexOf('S5 restarts.') + 1]).toBe(
      'S1 → S5; NOTIFICATION vote (S4, 1.1), epoch 1, round 2, state LOOKING',
    );
  });

  it('names the slot of each Accept, and every report of a promise', async () => {
    const { events } = await paperOf(runOf('slots'));
    expect(events.flatMap((event) => /Accept ballot \d, slot (\d)/.exec(event)?.[1] ?? []).join()).toBe('2,3,1,4,5');
    expect(events).toContain('S2 → S3; Promise ballot 3, accepted [(1, add), (1, cmp), –, (2, sub)]');
    expect(events.at(-1)).toBe('S3 → S1; Chosen ballot 3, slot 1, values [add, cmp, no-op, sub, jmp]');
  });

  it('says what a disk has not written at a crash', async () => {
    const { events } = await paperOf(runOf('dies-during-write'));
    const crash = events.findIndex((event) => event.startsWith('S5 dies.'));
    expect(events[crash]).toMatch(
      /The disk of S5 is still writing\. Not on the disk: log \+ 1\.2 \(set \/config v2\)$/,
    );
    expect(events[crash + 1]).toBe('S2 connection to S5 closes; The disk of S2 is still writing.');
  });

  it('says whether the ballot of a proposer has reached its disk', async () => {
    const saved = await paperOf(runOf('ballot-on-disk'));
    expect(saved.text).toContain('It is sent only once it is on disk, where a restart finds it.');
    expect(saved.events[1]).toBe('P1 loses power.');
    const lost = await paperOf(runOf('ballot-on-disk').replace('run 3500us\n', ''));
    expect(lost.events[1]).toMatch(/still writing\. On the disk: ballot –$/);
  });

  it('states the syncRule, also if it is the default', async () => {
    const old = await paperOf(runOf('sync-rule'));
    expect(old.text).toMatch(/as ZooKeeper 3\.4 does\..*entries that it lacks\. Otherwise it sends SNAP/s);
    expect(old.events).toContain('S3 → S2; TRUNC zxid 5.2');
    const usual = await paperOf(runOf('sync-rule').replace('config: {syncRule: "3.4"}\n', ''));
    expect(usual.text).toMatch(/With syncRule 3\.5,.*unless its own next entry has another epoch/);
    expect(usual.text).not.toContain('synchronizes its followers as');
  });

  it('has the first znodes, the client of each write, and the event of a watch', async () => {
    const { text, events } = await paperOf(runOf('watch-event'));
    expect(text).toMatch(/\/ready has the data “”.*\/f1 has the data “old”.*\/f2 has the data “old”/);
    expect(events).toContain('S2 → S3; REQUEST client R, request createSession');
    expect(events.at(-3)).toMatch(/^S2 → R.*; EVENT event NodeDeleted, path \/ready/);
  });

  it('says what a timeout does in this variant, and which write is done', async () => {
    const { text, events } = await paperOf(runOf('three-phase-two-failures'));
    expect(text).toContain('A participant without PreCommit aborts, and one with PreCommit commits.');
    expect(events[0]).toContain('The disk of C is still writing.');
    expect(events).toContain('C disk write done; changes up to row 1');
    const asking = await paperOf(
      runOf('three-phase-two-failures').replace('participants:', 'config: {recovery: ask}\n$&'),
    );
    expect(asking.text).toContain('one with PreCommit asks C first');
  });
});

describe('an exercise prints what no earlier row has', () => {
  it.each(['200ms', '900ms'])('if its range begins with the writes that end in a pause of %s', async (pause) => {
    const writes = 'slow disk S1 50x; leader create /a 1; leader create /b 2; run 20ms';
    const scenario = scenarioOf(`servers: 3; ---; run settled; ${writes}; pause S1; run ${pause}; resume S1; run 2s`);
    const everyStep = await written(scenario, 'markdown', { hasEveryStep: true });
    const [step] = stepRowsOf(everyStep).find(([, , event]) => event === 'S1 continues.');
    const { text } = await paperOf(scenario, { ...from(Number(step)), hasEveryStep: true });
    expect(text.match(/(?<=S1 has written:\D*)1\.\d/g)).toEqual(['1.1', '1.2']);
  });

  it('if its range begins after a decision', async () => {
    const scenario = scenarioOf('protocol: 2PC; ---; run settled; C transfer 10; run settled');
    const everyStep = await written(scenario, 'markdown', { hasEveryStep: true });
    const [step] = stepRowsOf(everyStep).find(([, , event]) => / COMMIT$/.test(event));
    const late = await paperOf(scenario, { ...from(Number(step)), givesMessages: false });
    expect(late.events[0]).toMatch(/^C → .*; COMMIT tx T1$/);
    expect(late.events.at(-1)).toMatch(/→ C; ________$/);
  });

  it('if its range begins during a write', async () => {
    const { text } = await paperOf(runOf('dies-during-write'), from(150));
    expect(text).toContain('1.1 create /config "v1"');
    expect(text).toContain('S1 has not yet answered the request “create /config "v1"”.');
  });

  it('if variables are off', async () => {
    const { text, events } = await paperOf(runOf('old-leader-returns'), { ...from(60), variables: ['commitIndex'] });
    expect(text).toContain(
      '| process | state | currentTerm | votedFor | commitIndex | nextIndex | matchIndex | 1 | 2 |',
    );
    expect(events[0]).toBe(
      'Meanwhile at S5: matchIndex[S1] 2; S4 → S5; AppendEntries reply term 1, success true, matchIndex 2',
    );
    expect(events.at(-1)).toContain('entries [no-op (term 2), x = 3 (term 2)], leaderCommit');
  });

  it('and does so before the message that carries it', async () => {
    const scenario = scenarioOf('protocol: paxos; ---; run 1ms; P1 propose x; run settled');
    const { events } = await paperOf(scenario, { variables: ['promised', 'accepted', 'chosen'] });
    expect(events.filter((event) => event.includes('proposes x'))).toEqual([
      expect.stringMatching(/^Meanwhile at P1: .*proposes x; P1 → .*; Accept ballot 1, value x/),
    ]);
  });

  it('if the leader’s own disk is behind its followers', async () => {
    const lines = 'protocol: raft; servers: 3; ---; run 1ms; timer S1 electionTimeout in 0ms; run settled';
    const { events } = await paperOf(scenarioOf(`${lines}; slow disk S1 50x; S1 set x 1; run settled`));
    expect(events).toContainEqual(
      expect.stringMatching(/→ S1; AppendEntries reply .*Not on the disk: log\[2\] 1 \(x = 1\)/),
    );
  });

  it('and refers to steps if it has every step', async () => {
    const options = { isExercise: true, hasEveryStep: true, ...from(5) };
    const text = await written(runOf('three-phase-two-failures'), 'markdown', options);
    const steps = stepRowsOf(text).map(([step]) => step);
    expect(text).toMatch(/Steps 5 to \d+ of \d+\./);
    expect(steps).toContain(/changes up to step (\d+)/.exec(text)[1]);
    expect((await paperOf(runOf('three-phase-two-failures'), from(5))).text).not.toMatch(/Steps \d/);
  });
});

describe('the rules of an exercise agree with its solution', () => {
  const solutionOf = async (scenario) => stepRowsOf(await written(scenario, 'markdown', { parts: ['steps'] }));

  it('if a server counts a quorum for itself and then loses', async () => {
    const scenario = scenarioOf('servers: 3; seed: 91302; ---; run settled');
    const rows = await solutionOf(scenario);
    expect(rows.map((row) => row[3])).toEqual(expect.arrayContaining(['quorum', 'FOLLOWING']));
    expect((await paperOf(scenario)).text).toContain('votes for itself, even if a better vote comes later');
  });

  it('if a follower catches up', async () => {
    const { text, events } = await paperOf(runOf('sync-rule'));
    const sync = events.slice(events.indexOf('S3 → S2; TRUNC zxid 5.2')).map((event) => /; (\w+)/.exec(event)[1]);
    expect(sync.slice(0, 4)).toEqual(['TRUNC', 'PROPOSAL', 'PROPOSAL', 'NEWLEADER']);
    expect(text).toContain('comes in a PROPOSAL, before NEWLEADER');
  });

  it('if a second transfer waits, and a participant is blocked', async () => {
    const lines = 'protocol: 2PC; ---; run settled; C transfer 10; run 2ms; C transfer 5; run 6ms; crash C; run 300ms';
    const rows = await solutionOf(scenarioOf(lines));
    expect(rows.find(([, event]) => event.includes('transfer 5'))[2]).toBe('');
    expect(rows.join()).toContain('blocked');
    expect((await paperOf(scenarioOf(lines))).text).toMatch(/so a further request waits.*also says “blocked”/);
  });

  it('if the first record of a 3PC coordinator has not reached its disk', async () => {
    const lines = 'protocol: 3PC; config: {variant: book}; ---; run settled; C transfer 10; crash C; start C; run 1ms';
    const rows = await solutionOf(scenarioOf(lines));
    expect(rows.find(([, event]) => event === 'C restarts.')[2]).toBe('idle');
    expect((await paperOf(scenarioOf(lines))).text).toContain('Without “start”, it knows nothing of the transfer.');
  });

  it('if several acceptors make a value chosen in one row', async () => {
    const lines = 'protocol: paxos; timing: {latency: 10ms}; ---; run 1ms; P1 propose x; run settled';
    const row = (await solutionOf(scenarioOf(lines))).find(([, event]) => event.includes('Accept 1'));
    expect(row.slice(0, -1).join()).not.toContain('chosen');
    expect(row.at(-1)).toMatch(/x is chosen\. A quorum has accepted \(1, x\)\./);
  });
});

describe('above its table, an exercise', () => {
  const lines = 'protocol: raft; servers: 3; config: {noOp: off, sending: figure2, batch: 1}; ---; run settled';

  it('says what to fill in, by the chosen variables and decisions', async () => {
    const hiddenDecisions = ['preVote', 'snapshot', 'repeat', 'read', 'answer'];
    const { text } = await paperOf(scenarioOf(lines), { variables: ['log', 'nextIndex'], hiddenDecisions });
    expect(text).toContain('that changes: nextIndex, log. Its cell also has what it decides: refusals. A cell');
  });

  it('lists all messages of the protocol in the order of the alphabet', async () => {
    const { text } = await paperOf(scenarioOf(lines));
    const names = /The messages are: (.*)/.exec(text)[1].replace(/ \(.*?\)/g, '');
    expect(names).toMatch(/^AppendEntries, AppendEntries reply, InstallSnapshot, .*RequestVote reply, TimeoutNow\.$/);
  });

  it('words each setting once', async () => {
    const { text } = await paperOf(scenarioOf(lines));
    expect(text).toMatch(
      /A message has at most one entry\. A new leader appends no entry of its own\. The leader sends an entry until/,
    );
    expect(text).not.toMatch(/noOp|figure2|batch/);
  });
});

describe('an exercise without its table', () => {
  it('has the question, Before, and the acts in their order', async () => {
    const { text, events } = await paperOf(runOf('slots'), { parts: [], text: 'Which values are chosen?' });
    expect(events).toEqual([]);
    expect(text).toMatch(/Which values are chosen\?.*\| Before \|/s);
    expect(text.match(/(?<=^- At [\d.,]+ ms: ).*/gm)).toEqual([
      'S1 dies.',
      'The timer “silent leader” of S3 is set to 0 ms.',
      'Request to S3: “propose jmp”.',
      'S1 restarts.',
    ]);
    expect(text).not.toMatch(/Fill in|The messages are|→/);
  });

  it('does not tell by the name of a lost message what its sender has decided', async () => {
    const lines = 'protocol: 2PC; ---; run settled; C transfer 10; run until C sends COMMIT; drop COMMIT C -> P1';
    expect((await paperOf(scenarioOf(lines), { parts: [] })).text).toMatch(/^- .*C → P1 its decision is lost$/m);
  });

  it('still says what a crash has cut short, in Chinese too', async () => {
    const chinese = { parts: [], language: 'zh-CN', words: createTranslator('zh-CN') };
    expect((await paperOf(runOf('dies-during-write'), chinese)).text).toMatch(/^- .*S5 还没落盘完。.*1\.2/m);
  });
});
