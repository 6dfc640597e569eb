import { beforeEach, describe, expect, it } from 'vitest';
import type { Question } from '../../engine/contract/describe';
import type { PageStore } from '../../state/page/contract';
import { createPage } from '../../state/page/create-page';
import { currentState } from '../../state/page/current-run';
import { playerOf } from '../../state/player/player-fixture';
import { RunHeader } from '../header/run-header';
import { late } from '../late/late';
import { markupIn } from '../page/page-fixture';
import { ask, askedNow, stopAsking } from './asking';
import { StoryTalk } from './story-talk';

let page: PageStore;

const question: Question = { kind: 'why', about: { type: 'whole' }, asked: { id: 'why', values: {} } };

beforeEach(() => {
  page = createPage(playerOf(['---', 'servers: 3', '---', 'run settled'].join('\n')));
  currentState(page).toEnd();
});

describe('a question', () => {
  it('stops the run, and is answered until the run moves', () => {
    currentState(page).play();
    ask(page.getState().first, question);
    expect(currentState(page).isPlaying).toBe(false);
    currentState(page).select(null);
    expect(askedNow()).toBe(question);
    currentState(page).stepBack();
    expect(askedNow()).toBeNull();
    currentState(page).stepForward();
    expect(askedNow()).toBeNull();
    ask(page.getState().first, question);
    currentState(page).play();
    expect(askedNow()).toBeNull();
    currentState(page).pause();
  });

  it('removes an old error', () => {
    currentState(page).command('crash S9');
    expect(currentState(page).problem).not.toBeNull();
    ask(page.getState().first, question);
    expect(currentState(page).problem).toBeNull();
  });

  it('gives a run back as it was: playing or paused', () => {
    for (const wasPlaying of [true, false]) {
      currentState(page).toStart();
      if (wasPlaying) currentState(page).play();
      ask(page.getState().first, question);
      stopAsking();
      expect([askedNow(), currentState(page).isPlaying]).toEqual([null, wasPlaying]);
      currentState(page).pause();
    }
  });
});

it('the page keeps its sentence until the answer has loaded', () => {
  const Answer = late(() => new Promise<never>(() => undefined));
  expect(markupIn(page, <Answer>the sentence</Answer>)).toContain('the sentence');
});

describe('the first picture', () => {
  it('has no inline styles, because the content security policy forbids them in markup', () => {
    const markup = markupIn(
      page,
      <>
        <RunHeader />
        <StoryTalk answer={() => null} />
      </>,
    );
    expect(markup).toContain('data-testid="claim"');
    expect(markup).not.toContain(' style=');
  });
});
