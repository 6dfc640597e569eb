import type { Page } from '@playwright/test';
import { assert } from '../../src/engine/kernel/assert';
import { embedPanels } from '../../src/engine/sharing/embed-query';
import { openFrame, reportsOf, sendToFrame } from './page';
import type { Message, Samples } from './samples';
import type { Visit } from './with-page';

/** A message, and the type of the report that answers it. */
type Asked = readonly [Message, string];

export async function makeEmbeds(
  visit: Visit,
  links: readonly Samples['links'][],
): Promise<readonly Samples['embeds'][]> {
  const [plain, withActs] = links;
  assert(plain !== undefined && withActs !== undefined, 'there are links to embed');
  const where: Asked = [{ type: 'where' }, 'step'];
  const frames: Readonly<Record<string, readonly Asked[]>> = {
    [`?embed&panels=${embedPanels.join()}&from=10&to=80&autoplay=0&theme=dark&lang=zh-CN${plain.link}`]: [
      where,
      [{ type: 'step', step: 40 }, 'step'],
      [{ type: 'move', by: -2 }, 'step'],
      [{ type: 'step', step: 1 }, 'step'],
      [{ type: 'unknown' }, 'error'],
      [{ type: 'open', link: '#run=1.AAAA' }, 'error'],
    ],
    [`?embed${withActs.link}`]: [
      where,
      [{ type: 'seek', instant: 20_000 }, 'step'],
      [{ type: 'command', line: 'crash nobody' }, 'error'],
      [{ type: 'open', link: links.at(-5)?.link }, 'ready'],
      where,
    ],
    [`?embed&panels=unknown${plain.link}`]: [],
  };
  const embeds: Samples['embeds'][] = [];
  for (const [address, asked] of Object.entries(frames)) embeds.push(await visit((page) => talk(page, address, asked)));
  return [
    ...embeds,
    await visit((page) => playFrame(page, plain.link)),
    await visit((page) => endFrame(page, plain.link)),
    await visit(crashFrame),
  ];
}

/** Plays, pauses, and plays to the end. The step of the pause depends on the speed of the machine. */
export async function playFrame(page: Page, link: string): Promise<Samples['embeds']> {
  const { address, first } = await talk(page, `?embed&from=10&to=120${link}`, []);
  const pairs = [await exchange(page, { type: 'step', step: 11 }, 'report.step === 11')];
  for (const type of ['play', 'pause']) {
    const [message, { step, instant, ...report }] = await exchange(
      page,
      { type },
      `report.isPlaying === ${type === 'play'}`,
    );
    pairs.push([message, report]);
  }
  pairs.push(await exchange(page, { type: 'step', step: 119 }, 'report.step === 119'));
  pairs.push(await exchange(page, { type: 'play' }, "report.type === 'ended'"));
  return { address, first, talk: pairs };
}

/** Plays the last step of a frame without `to`. The instant at which it rests depends on the pace. */
export async function endFrame(page: Page, link: string): Promise<Samples['embeds']> {
  const { address, first } = await talk(page, `?embed${link}`, []);
  const step = Number(first.steps) - 1;
  const moved = await exchange(page, { type: 'step', step }, `report.step === ${step}`);
  const [play, { instant, ...ended }] = await exchange(page, { type: 'play' }, "report.type === 'ended'");
  return { address, first, talk: [moved, [play, ended]] };
}

/** A frame that has prepared a crash point. It waits at the request, and already has the steps up to the outcome. */
export async function crashFrame(page: Page): Promise<Samples['embeds']> {
  const where: Asked = [{ type: 'where' }, 'step'];
  const frame = await talk(page, '?embed#scenario=s-2pc-1&crash=all-voted', [where]);
  const step = Number(frame.first.steps);
  return { ...frame, talk: [...frame.talk, await exchange(page, { type: 'step', step }, `report.step === ${step}`)] };
}

async function exchange(page: Page, message: Message, condition: string): Promise<readonly [Message, Message]> {
  await sendToFrame(page, message);
  const report = await page.waitForFunction<Message>(`reports.findLast((report) => ${condition})`);
  return [message, lasting(await report.jsonValue())];
}

async function talk(page: Page, address: string, asked: readonly Asked[]): Promise<Samples['embeds']> {
  await openFrame(page, address);
  await page.waitForFunction('reports.length > 0');
  const first = lasting((await reportsOf(page))[0]);
  const pairs: (readonly [Message, Message])[] = [];
  for (const [message, type] of asked) {
    await sendToFrame(page, message);
    await page.waitForFunction(`reports.at(-1)?.type === '${type}'`);
    pairs.push([message, lasting((await reportsOf(page)).at(-1))]);
  }
  return { address, first, talk: pairs };
}

/** A report without the fields that a later version may change. */
function lasting(report: Message | undefined): Message {
  assert(report !== undefined, 'the frame has reported');
  const { ensemble, engine, title, sentence, ...fields } = report;
  return fields;
}
