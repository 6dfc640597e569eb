import { describe, expect, it } from 'vitest';
import { sourceOf } from '../../src/engine/contract/exam';
import { examine } from '../../src/engine/exam/examine';
import { generatedCases } from '../../src/engine/exam/generated-cases';
import { candidateOf, ruleOf, rules, written } from './fixture';
import data from './testdata/versions.json' with { type: 'json' };

/** These sources are ours, and they run much faster outside the sandbox. */
function answersOf(name: string, source: string) {
  const call = new Function(`${source}; return ${name};`)();
  const rule = ruleOf(name);
  return generatedCases(rule).map(([input]) => rule.read(call(structuredClone(input)), input));
}

const shippedAnswers = (name: string) => generatedCases(ruleOf(name)).map(([, answer]) => ({ answer }));
const before = (name: string, line: string): string => written(name, line, ...ruleOf(name).body);

describe('generated inputs', () => {
  it.each(rules)('of $name have its signature and its answers', (rule) => {
    const signatures = new Set(generatedCases(rule).map(([input]) => Object.keys(input).join()));
    expect([...signatures]).toEqual([Object.keys(rule.inputs).join()]);
    expect(answersOf(rule.name, sourceOf(rule))).toEqual(shippedAnswers(rule.name));
  });

  it('make no right function fail', () => {
    for (const { id, rule, source } of data.versions.filter(({ label }) => label === 'right'))
      expect(
        answersOf(rule, source).filter(({ failure }) => failure),
        id,
      ).toEqual([]);
  });

  it.each([
    ['grantsVote', '[mine, theirs].some(({ index, term }) => (index === 0) !== (term === 0))'],
    ['winsElection', 'votes < 1 || votes > servers'],
    ['acceptsEntries', 'log[prevLogIndex]?.term !== prevLogTerm && entries.some((e) => log[e.index]?.term === e.term)'],
    ['mergeLog', 'prevLogIndex >= log.length || log.some((e, i) => e.index !== i || e.term < log[i - 1]?.term)'],
    ['followerCommit', 'Math.max(commitIndex, prevLogIndex + entryCount) > lastIndex'],
    ['newMatchIndex', 'confirmed > lastIndex || matchIndex >= nextIndex || nextIndex > lastIndex + 1'],
    ['leaderCommit', 'log.at(-1).term !== currentTerm || Math.max(commitIndex, ...matchIndex) >= log.length'],
    ['promises', 'ballot < 1 || accepted?.ballot > promised'],
    ['onAccept', 'accepted?.ballot === ballot && accepted.value !== value'],
    ['pickValue', 'reports.some((a) => reports.some((b) => a?.ballot === b?.ballot && a?.value !== b?.value))'],
    ['voteBeats', '[mine, theirs].some(({ epoch, zxid }) => Math.floor(zxid / 2 ** 32) > epoch)'],
    ['commitsProposal', 'new Set(acks).size < acks.length || Math.max(leader, ...acks) > voters'],
    ['decide', 'yes + no > participants || (timedOut && yes === participants)'],
    ['inDoubt', 'restarted && attempts === 0'],
    ['terminate', "states.includes('committed') && (states.includes('aborted') || states.includes('uncertain'))"],
  ])('of %s never have %s', (name, impossible) => {
    expect(answersOf(name, before(name, `if (${impossible}) return;`))).toEqual(shippedAnswers(name));
  });
});

it.each([
  [
    'grantsVote',
    'different',
    'if (!votedFor) return theirs.term * 1000 + theirs.index >= mine.term * 1000 + mine.index;',
  ],
  ['grantsVote', 'unsafe', 'if (!votedFor) return [theirs.term, theirs.index] >= [mine.term, mine.index];'],
  ['grantsVote', 'unsafe', 'if (!votedFor && String(theirs.term) > String(mine.term)) return true;'],
  ['winsElection', 'unsafe', 'if (votes >= 3) return true;'],
  ['winsElection', 'different', 'if (votes === 1) return false;'],
  ['acceptsEntries', 'different', 'if (entries.length > 10) return false;'],
  ['mergeLog', 'unsafe', 'if (prevLogIndex === 0) return [log[0], ...entries];'],
  ['mergeLog', 'different', 'entries = entries.slice(0, 10);'],
  ['followerCommit', 'different', 'leaderCommit &= 255;'],
  ['newMatchIndex', 'different', 'confirmed &= 255;'],
  ['leaderCommit', 'unsafe', 'matchIndex = matchIndex.slice(0, 5);'],
  ['leaderCommit', 'different', 'matchIndex = matchIndex.slice(0, 7);'],
  ['promises', 'different', 'ballot %= 100;'],
  ['onAccept', 'different', 'if (value == false) return { accept: false, promised };'],
  ['pickValue', 'unsafe', 'if (reports.filter(Boolean).length < reports.length / 2) return own;'],
  ['pickValue', 'unsafe', 'return reports.filter(Boolean).map((r) => [r.ballot, r.value]).sort().at(-1)?.[1] ?? own;'],
  [
    'voteBeats',
    'different',
    'if (theirs.epoch === mine.epoch && theirs.zxid === mine.zxid) return [theirs.id] > [mine.id];',
  ],
  ['commitsProposal', 'different', 'if (acks.length >= 3) return true;'],
  ['decide', 'unsafe', "if (yes === 3) return 'commit';"],
  ['decide', 'different', "if (yes === 5) return 'commit';"],
  ['inDoubt', 'different', "if (attempts > 1000) return 'abort';"],
  ['terminate', 'different', 'states = states.slice(0, 3);'],
])(
  'the exam calls %s %s if it begins with %s',
  (name, verdict, line) => {
    expect(examine(candidateOf(name, before(name, line))).verdict).toBe(verdict);
  },
  60_000,
);
