import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { createPlayer } from '../state/player/create-player';
import { entry, stillClock } from '../state/player/player-fixture';
import { sourceOf } from '../state/player/source-fixture';
import { Collapsed, ErrorBoundary } from './error-boundary';

it('shows seed and scenario, so that somebody else can see the same failure', () => {
  const text = '---\nservers: 3\nseed: 4711\n---\nrun settled\ncrash leader\nrun 1s\n';
  const state = createPlayer({ entries: [entry], scenarios: [sourceOf('story', text)] }, stillClock()).getState();
  const page = renderToStaticMarkup(
    createElement(Collapsed, { state, error: new Error('the cat sat on it'), scenario: 'crash S3' }),
  );
  expect(page).toContain('the cat sat on it');
  expect(page).toMatch(/seed 4711/);
  expect(page).toMatch(/<textarea[^>]*>crash S3/);
  expect(page).toContain('role="alert"');
});

it('saves any thrown value, even if it is not an error', () => {
  expect(ErrorBoundary.getDerivedStateFromError(new Error('a')).error?.message).toBe('a');
  expect(ErrorBoundary.getDerivedStateFromError('b').error?.message).toBe('b');
});
