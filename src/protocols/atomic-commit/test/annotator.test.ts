import { expect, it } from 'vitest';
import { annotated } from '../../shared/test/annotated';

it.each([
  ['cell-c3a', 'P1', 'logs prepared | VOTE YES | timeout | in doubt, waits for C | DECISION-REQUEST'],
  ['cell-c3a', 'C', 'logs commit | answers commit | crash'],
  ['cell-b1-skeen', 'P2', 'timeout | new coordinator | STATE-REQUEST'],
  ['presumed-abort', 'P3', 'aborts | !VOTE NO, T3 | logs abort'],
])('in %s, the lane of %s reads: %s', async (id, name, expected) => {
  expect((await annotated(id)).lane(name)).toContain(expected);
});

it.each([['rule-commit-needs-all-yes', 'The rule that a commit needs every Yes is off.']])(
  'the report of %s says: %s',
  async (id, expected) => {
    expect((await annotated(id)).accounts.join('\n')).toContain(expected);
  },
);

it('does not fold the timeout at which a backup decides, as if it repeated an earlier one', async () => {
  const setup = '---\nprotocol: three-phase-commit\nconfig: {variant: skeen}\n---';
  const { lane } = await annotated(
    `${setup}\nrun settled\nC transfer 10\nrun until C sends PreCommit\nisolate P3\nrun 1s`,
  );
  expect(lane('P3')).toContain('STATE-REQUEST | timeout | logs abort');
});

it('folds the retries of a participant in doubt', async () => {
  const setup = '---\nprotocol: two-phase-commit\n---';
  const { lane } = await annotated(`${setup}\nrun settled\nC transfer 10\nrun voted\ncrash C\nrun 5s`);
  expect(lane('P1').match(/in doubt/g)).toHaveLength(1);
});
