// The answers of the commands that judge. Each input has only one right answer, so a better search cannot change it.
import { type Reader, recorderIn } from './make-calls';
import { shapeOf } from './outputs';
import { allExams } from './rule-inputs';
import type { Call } from './samples';

export const makeVerdictCalls = async (folder: string): Promise<readonly Call[]> => [
  ...(await historyCalls(folder)),
  ...(await undecidedHistoryCalls(folder)),
  ...(await explainCalls(folder)),
  ...(await examCalls(folder)),
  ...(await signatureCalls(folder)),
];

/** The fields of an answer, and the values of all but the `changeable` ones. */
const valuesExcept =
  (...changeable: readonly string[]): Reader =>
  (output) => {
    const answer: object = JSON.parse(output);
    const fields = Object.fromEntries(Object.entries(answer).filter(([key]) => !changeable.includes(key)));
    return { shape: shapeOf(answer), fields };
  };

const histories: readonly string[] = [
  'A 0..1 set x 1\nB 2..3 cas x 1 2 ok\nA 4..5 cas x 1 3 failed\nB 6..7 append x b\nA 8..9 get x 2b\nB 10..11.5 put y 10',
  'A 0..1 write x 1\nB 2..3 read x nil',
  'A 0..1 write x 1\nA 2..3 read x nil',
  'A 0..1 write x 1\nB 2..3 cas x 1 2 failed',
  '# A has no answer.\nA 0.. append x a\nB 1..2 read x nil\nB 3..4 READ x A',
  'A 0..10 write x 1\nB 2..4 read x ?',
  'recorded\ninitial x 5\nA 0..1 read x 5\nB 2..3 read y 0',
];

async function historyCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call, save } = recorderIn(folder);
  for (const [i, text] of histories.entries()) {
    // Each value of a question has another order.
    const read = text.includes('?') ? valuesExcept('order') : valuesExcept();
    await call(`history ${save(`history-${i + 1}.txt`, text)} --format json`, read);
  }
  return calls;
}

/** The read misses all appends but one. They have more orders than the search tries. */
async function undecidedHistoryCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call, save } = recorderIn(folder);
  const appends = Array.from({ length: 40 }, (_, i) => `C${i} 0..9 append x ${i}.\n`);
  const file = save('undecided.txt', `${appends.join('')}R 10..11 read x 1.\n`);
  await call(`history ${file} --format json`, (output) => ({
    fields: { linearizable: JSON.parse(output).linearizable },
    onceDecided: { status: 1, fields: { linearizable: false } },
  }));
  return calls;
}

const vote = (ballot: number, value: string): string => `{ballot: ${ballot}, value: ${value}}`;
const states: Readonly<Record<string, string>> = {
  raft: 'protocol: raft\nservers: 3\ndisks: {S1: {log: [1]}, S2: {log: [1, 1]}, S3: {log: [1, 1, 2]}}',
  zookeeper: 'servers: 3\ndisks: {S1: {log: [1.1]}, S2: {log: [1.1, 1.2]}, S3: {log: [1.1]}}',
  'paxos-open': `protocol: paxos\ndisks: {A1: {accepted: ${vote(1, 'x')}}}`,
  'paxos-held': `protocol: paxos\ndisks: {A1: {accepted: ${vote(1, 'x')}}, A2: {accepted: ${vote(2, 'y')}}, A3: {accepted: ${vote(2, 'y')}}}`,
  'multi-paxos': `protocol: multi-paxos\ndisks: {S1: {accepted: {1: ${vote(1, 'x')}, 2: ${vote(1, 'y')}}}, S2: {accepted: {1: ${vote(1, 'x')}}}}`,
  unanswered: 'protocol: raft\ncode: {winsElection: "function winsElection({ votes }) { return votes > 2; }"}',
};
const impossibleStates: Readonly<Record<string, string>> = {
  'two-pasts': 'protocol: raft\nservers: 3\ndisks: {S1: {log: [1, 3]}, S2: {log: [2, 3]}}',
  'two-values': `protocol: paxos\ndisks: {A1: {accepted: ${vote(1, 'x')}}, A2: {accepted: ${vote(1, 'y')}}}`,
};

async function explainCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call, save } = recorderIn(folder);
  for (const [name, setup] of Object.entries({ ...states, ...impossibleStates })) {
    const file = save(`state-${name}.txt`, `---\n${setup}\n---\n`);
    await call(`explain ${file} --format json`, valuesExcept(name in states ? 'unanswered' : 'impossible'));
  }
  return calls;
}

/** By their verdicts. */
const decisions: Readonly<Record<string, string>> = {
  same: "if (yes === participants) return 'commit';\n  return no > 0 || timedOut ? 'abort' : 'wait';",
  different: "if (yes === participants) return 'commit';\n  return timedOut ? 'abort' : 'wait';",
  unsafe: "return 'commit';",
  stuck: "return 'abort';",
  invalid: "return 'maybe';",
};

/** Which test finds the harm, and with which input, depends on the exam of the day. */
async function examCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call, save } = recorderIn(folder);
  for (const [name, body] of Object.entries(decisions)) {
    const file = save(`decide-${name}.txt`, `function decide({ yes, no, participants, timedOut }) {\n  ${body}\n}\n`);
    await call(`rule decide ${file} --format json`, (output) => {
      const { rule, verdict, what } = JSON.parse(output);
      const fields = verdict === 'stuck' || verdict === 'invalid' ? { rule, verdict } : { rule, verdict, what };
      return { shape: shapeOf(JSON.parse(output)).filter((field) => !field.startsWith('stopped[')), fields };
    });
  }
  return calls;
}

async function signatureCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call } = recorderIn(folder);
  for (const { name, inputs } of (await allExams()).flatMap(({ rules }) => rules)) {
    await call(`rule ${name}`, () => ({ words: [`function ${name}(`, ...Object.keys(inputs)] }));
    await call(`rule ${name} --format json`, valuesExcept('question', 'source'));
  }
  return calls;
}
