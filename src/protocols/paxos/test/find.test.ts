import { expect, it } from 'vitest';
import { searchWith } from '../../../views/story/find/search-fixture';
import { describeRunQuestions, describeSearch, searchRuns } from '../../shared/test/find';
import { explanations } from '../explain';

describeSearch([
  ['Paxos Commit 比两阶段提交好在哪里？', 'paxos-commit-same-crash'],
  ['Paxos', 'paxos-one-value'],
  ['chosen vs learned', 'paxos-one-value'],
  ['Multi-Paxos 省了什么', 'paxos-or-multi-paxos'],
  ['Multi-Paxos 省掉 Prepare', 'paxos-or-multi-paxos'],
  ['random backoff paxos', 'paxos-back-off'],
  ['Paxos random back-off', 'paxos-back-off'],
  ['Paxos 随机退避', 'paxos-back-off'],
  ['what if a proposer keeps its own value', 'paxos-without-takes-newest-value'],
  ['如果提议者坚持自己的值', 'paxos-without-takes-newest-value'],
  ['快速Paxos 为什么快', 'fast-paxos-any-value'],
  ['Paxos against Fast Paxos', 'fast-paxos-any-value'],
  ['What is the difference between Basic Paxos and Multi-Paxos?', 'paxos-or-multi-paxos'],
  ['Paxos 有哪些角色', 'paxos-one-value'],
  ['What are the roles in Paxos?', 'paxos-one-value'],
  ['what happens if most acceptors die', 'paxos-majority-dies', 'Paxos'],
  ['Paxos majority of acceptors dead', 'paxos-majority-dies'],
  ['multi paxos是什么', 'multi-paxos-log'],
  ['Paxos两个阶段分别干什么', 'paxos-one-value'],
  ['Paxos compared with Fast Paxos', 'fast-paxos-any-value'],
  ['Paxos vs Fast Paxos', 'fast-paxos-any-value'],
  ['Paxos 的过程', 'paxos-one-value'],
  ['How can a livelock in Paxos be avoided?', 'paxos-duel'],
  ['Paxos 中两个提议者同时提案会怎样？', 'paxos-duel'],
  ['What happens if two proposers propose at the same time?', 'paxos-duel'],
  ['Paxos 为什么需要过半接受？', 'paxos-one-value'],
  ['Paxos 活锁', 'paxos-duel'],
  ['Paxos 为什么会活锁？', 'paxos-duel'],
  ['Paxos livelock', 'paxos-duel'],
  ['How does Paxos work?', 'paxos-one-value'],
  ['Paxos 两阶段分别做什么?', 'paxos-one-value'],
  ['What are the two phases of Paxos?', 'paxos-one-value'],
  ['What happens in Paxos when two proposers compete?', 'paxos-duel'],
  ['Paxos 里提议者为什么有时不能提自己的值?', 'paxos-must-propose'],
  ['Prepare', 'paxos-one-value', 'Paxos'],
  ['两个阶段', 'paxos-one-value', 'Paxos'],
  ['Prepare Accept', 'paxos-one-value'],
  ['Prepare 和 Accept', 'paxos-one-value'],
  ['Fast Paxos', 'fast-paxos-any-value'],
  ['Why is Fast Paxos faster?', 'fast-paxos-any-value'],
  ['What is Fast Paxos?', 'fast-paxos-any-value'],
  ['Fast Paxos 是什么？', 'fast-paxos-any-value'],
  ['Fast Paxos 为什么快？', 'fast-paxos-any-value'],
  ['collision', 'fast-paxos-collision'],
  ['Fast Paxos collision', 'fast-paxos-collision'],
  ['冲突', 'fast-paxos-collision'],
  ['Fast Paxos 冲突', 'fast-paxos-collision'],
  ['collision', 'fast-paxos-collision', 'Fast Paxos'],
  ['Fast Paxos quorum', 'fast-paxos-small-quorum'],
  ['why Fast Paxos needs larger quorums', 'fast-paxos-small-quorum'],
  ['Fast Paxos 法定人数', 'fast-paxos-small-quorum'],
  ['快速轮需要多少个接受者', 'fast-paxos-small-quorum'],
  ['Basic vs Multi-Paxos', 'paxos-or-multi-paxos'],
  ['How many acceptors may die in Fast Paxos?', 'fast-paxos-dead-acceptor'],
  ['Fast Paxos 能挂几个？', 'fast-paxos-dead-acceptor'],
  ['Paxos 编号最大的', 'paxos-must-propose'],
  ['Paxos highest number', 'paxos-must-propose'],
  ['Paxos Commit', 'paxos-commit-all-prepared'],
  ['What is Paxos Commit?', 'paxos-commit-all-prepared'],
  ['Paxos Commit 是什么？', 'paxos-commit-all-prepared'],
  ['2PC without blocking', 'paxos-commit-leader-dies'],
  ['不阻塞的两阶段提交', 'paxos-commit-leader-dies'],
  ['non-blocking commit', 'paxos-commit-leader-dies'],
  ['Paxos Commit 协调者宕机怎么办', 'paxos-commit-leader-dies'],
  ['When does Paxos Commit block?', 'paxos-commit-too-few-acceptors'],
  ['2PC vs Paxos Commit', 'paxos-commit-same-crash'],
  ['compare two-phase commit and Paxos Commit', 'paxos-commit-same-crash'],
  ['Paxos Commit 和 2PC 的区别', 'paxos-commit-same-crash'],
  ['Why can a Paxos proposer not always propose its own value?', 'paxos-must-propose'],
  ...[
    'Raft 和 Paxos 的区别',
    'Raft 和 Paxos',
    'Raft 与 Paxos 的异同',
    'Raft vs Paxos',
    'How is Raft different from Paxos?',
    'Multi-Paxos 和 Raft 的区别',
  ].map((query) => [query, 'raft-or-multi-paxos'] as const),
]);

// The table of costs names both Paxos and two-phase commit.
const costs = {
  ...({ id: 'overview-costs', group: null, labelId: 'costs.show', aboutId: 'costs.about' } as const),
  nameIds: ['paxos.name.paxos', 'atomic-commit.name.two-phase-commit'],
} as const;
describeSearch(
  ['Paxos 两阶段', 'Paxos 的二阶段'].map((query) => [query, 'paxos-one-value'] as const),
  searchWith([costs]),
);

const allCosts = {
  ...costs,
  nameIds: [...costs.nameIds, 'paxos.name.fast-paxos', 'paxos.name.multi-paxos', 'raft.name.raft'],
} as const;
describeSearch([['Paxos against Fast Paxos', 'fast-paxos-any-value']], searchWith([allCosts]));

it('offers at most three results for a comparison', () => {
  expect(searchRuns('compare two-phase commit and Paxos Commit').ids[0]).toBe('paxos-commit-same-crash');
  expect(searchRuns('compare Paxos, Raft, ZooKeeper and two-phase commit').ids).toHaveLength(3);
});

describeRunQuestions(
  [
    ['en', 'Why is there no leader?', 'crash leader', 'Why is there no leader?'],
    ['en', 'why is nobody leading', 'crash leader', 'Why is there no leader?'],
    ['en', 'Why is there no leader?', 'isolate leader', 'Why is there no leader with a quorum?'],
    ['zh-CN', '为什么没有 Leader？', 'crash leader S2', '为什么没有 Leader？'],
    ['zh-CN', '为什么选不出 Leader', 'crash leader S2', '为什么没有 Leader？'],
    ['en', 'Why is there no leader?', '', null],
  ],
  '---\nprotocol: multi-paxos\n---\nrun settled',
  explanations['multi-paxos'].explainer,
);
