import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { createTranslator } from '../../src/engine/i18n/translator';
import { rewind } from '../../src/engine/kernel/run';
import { at, toArray } from '../../src/engine/kernel/vector';
import { restingScene } from '../../src/engine/story/key-scenes';
import { defaultTitle } from '../../src/engine/trace-formats/report/default-title';
import { sentencesText } from '../../src/engine/trace-formats/report/summary';
import { playFrom } from '../../src/protocols/shared/test/scripted-play';
import { seedsOf } from '../share';
import { playOf } from './random-presses';
import { afterAimedPresses } from './random-presses-aimed';
import { savedPlay } from './saved-play';
import { outcomeTruths, workingLeader } from './title-truths';

it.each([
  ['heal-after-win', 'The network heals. S3 leads epoch 2.', 'S3 是 epoch 2 的 Leader。'],
  ['write-during-votes', 'S5 leads epoch 4. “create /a” is lost.', '丢了。'],
  ['transfer-after-split', 'The last transfer aborts.', '最后一笔转账中止了。'],
  ['forgotten-transfer', 'C restarts. The transfer is lost.', '转账丢了。'],
  ['acts-after-disagreement', /^“.*” is broken in step \d+\. P1 and P2 commit, but P3 aborts\.$/, /^第 \d+ 步.*不成立/],
  ['no-side-has-majority', 'S1 dies. No side has a majority.', '哪一边都不过半。'],
])('the title of %s says %s', (name, english, chinese) => {
  const run = savedPlay(name);
  const range = { from: 0, to: run.trace.steps.length - 1 };
  const titleIn = (words) => sentencesText(defaultTitle({ ...run, words }, range), words);
  expect(titleIn(run.words)).toMatch(english);
  expect(titleIn(createTranslator('zh-CN'))).toMatch(chinese);
});

it.each(entries.map(({ protocol }) => protocol.id))(
  'in random plays of %s, the title is true wherever the report ends',
  (id) => {
    const setup = id === 'zookeeper-service' ? 'servers: 3; clients: {A: {}, B: {}}' : `protocol: ${id}`;
    const problems = seedsOf(5, 101).flatMap((seed) => {
      const state = afterAimedPresses(setup, seed).getState();
      const run = { trace: playOf(state).trace, entry: state.entry, words: createTranslator('en') };
      const [from, ...later] = toArray(run.trace.interventions).map(({ step }) => step);
      const end = run.trace.steps.length - 1;
      return [...later.map((step) => step - 1), end].flatMap((to) => {
        const title = defaultTitle(run, { from, to });
        return problemsOf(title, rewind(run.trace, to), run.entry, to === end).map(
          (problem) => `seed ${seed}, step ${to}: ${problem}: ${sentencesText(title, run.words)}`,
        );
      });
    });
    expect(problems).toEqual([]);
  },
);

/** An event stays true. "P3 is cut off" would not. */
const isAct = ({ id }) =>
  /^(story\.act\.(crash|die|start|request)|story\.restored|export\.report\.(partition|heal|requestTo))$/.test(id);

function problemsOf(title, past, { story }, isAtRest) {
  const violation = at(past.violations, 0);
  if (violation !== undefined) return title[0].values.step === String(violation.step + 1) ? [] : ['hides a violation'];
  // Each protocol's `checkPlay` compares this one with the world.
  const { says: resting } = restingScene(playFrom(past, story).keys.at(-1)).claim;
  const isTrue = (each) =>
    outcomeTruths[each.id]?.(past, each.values) ?? (isAct(each) || JSON.stringify(each) === JSON.stringify(resting));
  const problems = title.filter((each) => !isTrue(each)).map(({ id }) => `false ${id}`);
  const isAnswered = toArray(past.head.world.requests).some(({ outcome }) => outcome?.type === 'answered');
  const hasOutcome = /zookeeper|raft|multi/.test(past.protocol.id) ? workingLeader(past) !== undefined : isAnswered;
  const isNamed = title.some(({ id }) => /title\.leads|story\.outcome/.test(id));
  return isAtRest && hasOutcome && !isNamed ? [...problems, 'no outcome'] : problems;
}
