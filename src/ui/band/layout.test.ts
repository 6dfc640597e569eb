import { expect, it } from 'vitest';
import { viewNames } from '../../engine/story/view-names';
import { measure } from '../layout/measures';
import { type Content, cardsEnd, viewBox, withBand } from './layout';

const projector = measure({ width: 1280, height: 720 }, true);
const phone = measure({ width: 390, height: 844 }, false);
const fiveLogs: Content = { view: 'logs', hasViews: true, logs: 5 };

it('gives seven logs on a projector the room of the disks', () => {
  expect(withBand(projector, fiveLogs).hidesDisks).toBeUndefined();
  const seven = withBand(projector, { ...fiveLogs, logs: 7 });
  expect(seven.hidesDisks).toBe(true);
  expect(viewBox(seven).height).toBeGreaterThanOrEqual(8 * 30);
});

it('leaves the cards and the claim of a phone in sight, with every view', () => {
  for (const view of viewNames) {
    const open = withBand(phone, { ...fiveLogs, view });
    expect(open.band.top - cardsEnd(open), view).toBeGreaterThan(80);
  }
});

it('reflows a zoomed window, but neither a low laptop nor a small frame', () => {
  expect(measure({ width: 960, height: 540 }, false).kind).toBe('phone');
  expect(measure({ width: 1280, height: 550 }, false).kind).toBe('laptop');
  expect(measure({ width: 720, height: 405 }, true)).toMatchObject({ kind: 'projector', width: 1280, height: 720 });
});
