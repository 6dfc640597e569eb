import { expect, it, vi } from 'vitest';
import { frameLoopOf } from './frame-loop';

function windowWithFrames() {
  const requests = new Map();
  let id = 0;
  const window = {
    requestAnimationFrame: (callback) => {
      requests.set(++id, callback);
      return id;
    },
    cancelAnimationFrame: (cancelled) => void requests.delete(cancelled),
  };
  const frame = (now) => {
    const due = [...requests.values()];
    requests.clear();
    for (const callback of due) callback(now);
  };
  return { window, requests, frame };
}

it('serves all its users with one request, and each of them once in a frame', () => {
  const { window, requests, frame } = windowWithFrames();
  const once = vi.fn();
  const again = vi.fn(() => frameLoopOf(window).request(again));
  for (const callback of [again, once]) frameLoopOf(window).request(callback);
  expect(requests.size).toBe(1);
  frame(16);
  frame(32);
  expect([once.mock.calls, again.mock.calls, requests.size]).toEqual([[[16]], [[16], [32]], 1]);
});

it('rests when its last user cancels', () => {
  const { window, requests } = windowWithFrames();
  const { request, cancel } = frameLoopOf(window);
  const [first, second] = [request(vi.fn()), request(vi.fn())];
  cancel(first);
  expect(requests.size).toBe(1);
  cancel(second);
  expect(requests.size).toBe(0);
});

it('still serves the others after one user throws', () => {
  const { window, frame } = windowWithFrames();
  const other = vi.fn();
  frameLoopOf(window).request(() => {
    throw new Error('broken');
  });
  frameLoopOf(window).request(other);
  expect(() => frame(16)).toThrow('broken');
  frame(32);
  expect(other).toHaveBeenCalledOnce();
});
