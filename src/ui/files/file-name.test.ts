import { describe, expect, it } from 'vitest';
import { fileNameOf } from './file-name';

describe('the name of a file', () => {
  it.each([
    [['ZooKeeper', 'S5 dies. S4 leads epoch 2.'], 'ZooKeeper-S5-dies-S4-leads-epoch-2'],
    [['Raft', 'Raft, five servers: S1 crashes'], 'Raft-five-servers-S1-crashes'],
    [['Raft', 'A draft'], 'Raft-A-draft'],
    [['Two-phase commit', 'Two-phase-commit-C-dies'], 'Two-phase-commit-C-dies'],
    [['两阶段提交', 'C 宕机了。“转账 10”中止了？'], '两阶段提交-C-宕机了-转账-10-中止了'],
    [['Saga', ' ..\\a/b:c*d?"e"<f>|g\n\0. '], 'Saga-a-b-c-d-e-f-g'],
    [['Skeen’s 3PC', 'Cafe\u0301 हिन्दी'], 'Skeens-3PC-Café-हिन्दी'],
    [['Paxos', '?!'], 'Paxos'],
    [[''], 'ensemble'],
    [['Aux'], 'ensemble-Aux'],
    [['COM1'], 'ensemble-COM1'],
  ])('of %j is %s', (texts, name) => expect(fileNameOf(...texts)).toBe(name));

  it.each([
    ['election ', /^Raft(-election){12}$/],
    ['选', /^Raft-选{38}$/],
    ['𠮷', /^Raft-𠮷{28}$/u],
  ])('has at most 120 bytes, and ends with a whole word or character: %s', (part, name) =>
    expect(fileNameOf('Raft', part.repeat(300))).toMatch(name),
  );
});
