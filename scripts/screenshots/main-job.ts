import type { Page } from '@playwright/test';
import { unchanged } from '../../src/features/share/pictures/gif-colours';
import { gifEncoder } from '../../src/features/share/pictures/gif-encoder';
import { decode } from './capture';
import { commonColours } from './indexed-png';

const size = { width: 960, height: 600 };
const frameMs = 100;
const mostFrames = 400;

/** A GIF file at the page's own pace: the leader sends heartbeats, the user kills it, and the others elect a new one. */
export async function filmMainJob(page: Page): Promise<Uint8Array> {
  await openLiving(page);
  const frames: Buffer[] = [];
  const film = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) frames.push(await frameAfter(page, frameMs));
  };
  await film(22);
  await page.getByTestId('act-kill').hover();
  await film(6);
  await page.getByTestId('act-kill').click();
  await page.mouse.move(0, 0);
  while (!(await page.getByTestId('story').innerText()).includes('largest id won')) {
    if (frames.length > mostFrames) throw new Error('The election does not end.');
    await film(1);
  }
  await film(35);
  const samples = Buffer.concat(frames.filter((_, i) => i % 20 === 0));
  const encoder = gifEncoder(size.width, size.height, commonColours(samples, unchanged));
  for (const frame of frames) encoder.add(new Uint8ClampedArray(frame), frameMs);
  return encoder.finish();
}

/** Opens the run, stops the clock of the page, and plays the end of the story. */
async function openLiving(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.setViewportSize({ width: 1200, height: 750 });
  await page.clock.install({ time: 0 });
  await page.goto('/#scenario=main-job&view=states', { waitUntil: 'networkidle' });
  await page.getByTestId('stage').waitFor();
  await page.clock.pauseAt(3_600_000);
  for (const key of ['End', 'ArrowLeft', 'Space']) await page.keyboard.press(key);
  await pass(page, 8000);
}

/** The page draws once for each jump of its clock. */
async function pass(page: Page, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += frameMs) await page.clock.fastForward(frameMs);
}

async function frameAfter(page: Page, ms: number): Promise<Buffer> {
  await pass(page, ms);
  await page.evaluate(advanceTransitions, ms);
  const png = (await page.screenshot()).toString('base64');
  return Buffer.from((await page.evaluate(decode, { png, size })).rgba, 'base64');
}

/** Runs in the browser, whose CSS transitions ignore the clock of the page. */
function advanceTransitions(ms: number): void {
  for (const animation of document.getAnimations()) {
    const before = animation.playState === 'running' ? 0 : Number(animation.currentTime);
    animation.pause();
    animation.currentTime = before + ms;
  }
}
