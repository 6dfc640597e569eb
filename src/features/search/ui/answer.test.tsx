import { describe, expect, it } from 'vitest';
import type { Explainer, Question } from '../../../engine/contract/describe';
import { instant, processId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { explainer } from '../../../protocols/zookeeper/explain/explainer';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { currentState } from '../../../state/page/current-run';
import { playerOf } from '../../../state/player/player-fixture';
import { markupIn } from '../../../ui/page/page-fixture';
import { Answer } from './answer';

let page: PageStore;

const whyOpen = (zxid: number): Question => ({
  ...{ kind: 'notCommitted', about: { type: 'entry', process: processId(5), key: String(2 ** 32 + zxid) } },
  asked: { id: 'zookeeper.story.ask.notCommitted', values: { zxid: `1.${zxid}` } },
});
const answerTo = (question: Question): string =>
  markupIn(page, <Answer asked={question} explainer={explainer as unknown as Explainer<ProtocolTypes>} />);
const open = (...commands: readonly string[]): void => {
  page = createPage(playerOf(['---', 'servers: 5', '---', 'run settled', 'S5 create /a', ...commands].join('\n')));
  currentState(page).toEnd();
};

describe('an answer', () => {
  it('is about the playhead, not about the last step', () => {
    open('run until S1 sends ACK');
    const { step, playhead, seek } = currentState(page);
    const before = answerTo(whyOpen(1));
    seek(instant(playhead + 200));
    expect(currentState(page).step).toBe(step);
    const [first, later] = [before, answerTo(whyOpen(1))].map((text) =>
      Number(/ACK 1.1 from S1 reaches S5 in ([\d.]+)/.exec(text)?.[1]),
    );
    expect(first).toBeCloseTo((later ?? 0) + 0.2);
  });

  it('shows the tally that it is about, and not what else is counted', () => {
    const tallyIn = (text: string) => /<h2>(.*?)<\/h2>/.exec(text)?.[1] ?? null;
    open('run until S1 sends ACK', 'isolate S5', 'S5 create /b', 'run until leaderLost', 'run 10ms');
    const { entry, ...state } = currentState(page);
    expect(entry.story.tallies(worldAtPlayhead(state)).map(({ of }) => of.id)).toContain('zookeeper.story.tally.votes');
    const stillLeads = { kind: 'stillLeads', about: { type: 'process', id: processId(5) } } as const;
    const asked = [whyOpen(1), whyOpen(2), { ...whyOpen(1), ...stillLeads }];
    expect(asked.map((question) => tallyIn(answerTo(question)))).toEqual(['ACKs for 1.1', 'ACKs for 1.2', null]);
  });
});
