import { beforeEach, describe, expect, it } from 'vitest';
import { sourceOf } from '../../src/engine/contract/exam';
import { examine } from '../../src/engine/exam/examine';
import { missedSentence } from '../../src/engine/exam/missed-sentence';
import { hasText } from '../../src/engine/i18n/translator';
import { failedCall } from '../../src/engine/kernel/code';
import { callRule, provideSandbox } from '../../src/engine/kernel/decision';
import { candidateOf, played, ruleOf, rules, sandbox, written } from './fixture';

beforeEach(() => provideSandbox(sandbox));

/** The calls for the first inputs of the exam. */
function callsOf(name: string, source: string, count = 2) {
  const { exam, run } = candidateOf(name, source);
  return exam.known[name].cases
    .slice(0, count)
    .map(([input, shipped]) => callRule(ruleOf(name), input, shipped, run)[0]);
}
const differing = (...given: Parameters<typeof callsOf>) => callsOf(...given).filter(({ differs }) => differs);
const majority = '({ votes, servers }) { return votes > servers / 2; }';

describe('a right function', () => {
  it.each(rules)('for $name may print and be exported', ({ name, body }) => {
    expect(differing(name, `export ${written(name, 'console.log(arguments); console.table([]);', ...body)}`)).toEqual(
      [],
    );
  });

  it.each([
    `export default function winsElection${majority}`,
    `// export it\nexport default function ${majority}`,
    `export const winsElection = function ${majority}`,
    `function winsElection${majority}\nexport { winsElection };`,
    `function winsElection${majority}\nmodule.exports = { winsElection };`,
    `exports.winsElection = function ${majority}`,
    'function winsElection(input, unused) { return input.votes > input.servers / 2; }',
  ])('can be %j', (source) => expect(differing('winsElection', source)).toEqual([]));

  it.each([
    ['acceptsEntries', 'return log[prevLogIndex] && log[prevLogIndex].term === prevLogTerm;'],
    ['acceptsEntries', 'return log.find(({ index, term }) => index === prevLogIndex && term === prevLogTerm);'],
    ['promises', 'if (ballot > promised) return true;'],
    ['commitsProposal', 'return acks[voters >> 1] && true;'],
  ])('for %s can say %s', (name, body) => {
    const calls = callsOf(name, written(name, body), 30);
    expect(calls.map(({ yours }) => yours)).toEqual(calls.map(({ shipped }) => shipped));
    expect(calls.map(({ yours }) => yours)).toContain(false);
  });
});

describe('a failure names its cause', () => {
  it.each(rules)('if $name returns nothing, has types, or takes parameters by position', (rule) => {
    const kindOf = (source: string) => differing(rule.name, source, 4)[0]?.failure?.kind;
    expect(kindOf(written(rule.name, '[1].forEach(() => { return true; });'))).toBe('type');
    expect(kindOf(sourceOf(rule).replace('})', '}: Input)'))).toBe('typeScript');
    expect(kindOf(sourceOf(rule).replace('})', `}): ${rule.returns}`))).toBe('typeScript');
    // That rule reads no input, so it is right all the same.
    expect(kindOf(sourceOf(rule).replace(/\{ (.*?) \}/, '$1'))).toBe(
      rule.name === 'inDoubt' ? undefined : 'positional',
    );
  });

  it.each([
    ['return Math.random() < 0.5;', 'chance'],
    ['return Date.now() > 0;', 'clock'],
    ['return new Date() > 0;', 'clock'],
    ['return performance.now() > 0;', 'clock'],
    ['const half: Count = servers / 2;', 'typeScript'],
    ['return (votes as number) > 1;', 'typeScript'],
    ['return { a: Math.max(1, 2 }; // votes: number', 'syntax'],
    ['if (votes > 1): return true', 'syntax'],
  ])('for %s', (body, kind) => {
    expect(callsOf('winsElection', written('winsElection', body))[0].failure).toMatchObject({ kind, line: 2 });
  });
});

it.each([
  ['console.log(1); return votes > 1;', 'thrown', undefined],
  ['if (votes > 1) return true;', 'type', undefined],
  ['return Math.random() > 0;', 'thrown', 'chance'],
])('a run of revision 3 still fails at %s', (body, then, today) => {
  const fields = { protocol: 'raft', code: { winsElection: written('winsElection', body) } };
  const kinds = [{ ...fields, revision: 3 }, fields].map(
    (each) => failedCall(played(each, ['run 400ms']).trace)?.failure.kind,
  );
  expect(kinds).toEqual([then, today]);
});

describe('a stuck run', () => {
  it.each([
    ['grantsVote', 'return false;', 'raft.own.missed.leader'],
    ['followerCommit', 'return commitIndex;', 'raft.own.missed.value'],
    ['voteBeats', 'return false;', 'zookeeper.own.missed.leader'],
  ])('with %s and “%s” is told by %s', (name, body, id) => {
    const candidate = candidateOf(name, written(name, body));
    expect(missedSentence(examine(candidate), candidate.entry).id).toBe(id);
  });

  it.each(rules)('with $name has words for each expectation', ({ name }) => {
    const { exam, entry } = candidateOf(name);
    const demands = Object.values(exam.drills).flatMap((drill) => drill.demands);
    expect(demands.filter((what) => !hasText('en', missedSentence({ what, isLeaderless: false }, entry).id))).toEqual(
      [],
    );
  });
});
