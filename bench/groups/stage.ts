import { entries } from '../../src/cli/entries';
import { atLeast, detail, type Figure } from '../figures';
import { withBothVersions } from '../page/both-versions';
import { type FrameTimes, measureFrames } from '../page/frame-meter';
import { atRest } from '../page/rest';
import { closePage, type Pages } from '../page/served';
import { stepNumber } from '../page/stage';
import { median } from '../statistics';
import { linksTo } from '../traffic';
import { linkTo } from './acts';
import type { Bench } from './context';

interface Scene {
  readonly name: string;
  readonly link: string;
  /** The test id of the button that starts it. */
  readonly button: string;
  /** It ends before the story does, because heartbeats alone cost little. */
  readonly seconds: number;
}

/** Measures the frame rate while messages fly and entries land, in clusters where all of them are SVG elements. */
export const stageFigures = (bench: Bench): Promise<readonly Figure[]> =>
  withBothVersions(bench, (own, other) => figuresOf(bench, own, other));

async function figuresOf(bench: Bench, own: Pages, other?: Pages): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const scene of [...(await scenesOf(bench, 5)), ...(await scenesOf(bench, 9))]) {
    const group = `stage: ${scene.name}`;
    bench.say(group);
    const [ours, theirs]: [FrameTimes[], FrameTimes[]] = [[], []];
    for (let visit = 0; visit < (bench.isQuick ? 1 : 5); visit++) {
      ours.push(await played(own, scene));
      if (other) theirs.push(await played(other, scene));
    }
    const details = [detail('main thread a frame', mainMsOf(ours), 'ms')];
    figures.push({ group, name: 'frames a second', value: rateOf(ours), unit: '', goal: null, details });
    if (other === undefined) continue;
    figures.push({
      group,
      name: 'frames, as a share of those of the other version',
      value: (100 * rateOf(ours)) / rateOf(theirs),
      unit: '%',
      goal: atLeast(95),
      details: [
        detail('its frames a second', rateOf(theirs)),
        detail('its main thread a frame', mainMsOf(theirs), 'ms'),
      ],
    });
  }
  return figures;
}

const rateOf = (visits: readonly FrameTimes[]): number => median(visits.map(({ framesPerSecond }) => framesPerSecond));
const mainMsOf = (visits: readonly FrameTimes[]): number => median(visits.map(({ mainMs }) => mainMs));

async function scenesOf(bench: Bench, servers: number): Promise<readonly Scene[]> {
  const scenes: Scene[] = [];
  for (const entry of entries.filter(({ protocol }) => ['zookeeper', 'raft'].includes(protocol.id))) {
    const link = await linkTo(bench, entry, { servers, acts: 0 });
    const cluster = `${entry.protocol.id}, ${servers} servers`;
    scenes.push(
      { name: `${cluster}, an election`, link, button: 'act-kill', seconds: 5 },
      { name: `${cluster}, a write`, link, button: 'act-write', seconds: 3 },
    );
  }
  const { alone } = await linksTo({ servers, messages: 200 });
  return [
    ...scenes,
    { name: `zookeeper, ${servers} servers, 200 messages in flight`, link: alone, button: 'play', seconds: 5 },
  ];
}

async function played(pages: Pages, { link, button, seconds }: Scene): Promise<FrameTimes> {
  const page = await pages.page(async () => undefined, link);
  await page.waitForLoadState('networkidle');
  // The service worker takes a core while it caches the page.
  await page.evaluate('navigator.serviceWorker.ready.then(() => null)');
  await atRest(page);
  const from = await stepNumber(page);
  await page.getByTestId(button).click();
  const times = await measureFrames(page, seconds);
  if ((await stepNumber(page)) === from) throw new Error('the run plays');
  await closePage(page);
  return times;
}
