import type { Page } from '@playwright/test';
import { loadSearchLibrary } from '../../src/cli/search-library';
import { writeLecture } from './make-lectures';
import { sharedLink } from './page';
import type { ScreenSample } from './samples';
import { pointIdsOn, seenOn } from './screens';
import type { Visit } from './with-page';

type Unseen = Omit<ScreenSample, 'seen'>;

/** Links to the crash points of each protocol, and the client in a stop, a link and an embed. Another browser reads each of them. */
export async function makeCrashScreens(visit: Visit, folder: string): Promise<readonly ScreenSample[]> {
  const shared = await visit(sharePlayedPoint);
  const made: readonly Unseen[] = [
    ...(await typedLinks(visit)),
    { kind: 'crash points', link: shared, item: 'all-voted' },
    { kind: 'client in a frame', link: `?embed&client=1${shared}` },
    { kind: 'client in a frame', link: `?embed${shared}&client=1` },
    { kind: 'client in a stop', link: (await visit((page) => writeLecture(page, lecture, folder))).link },
  ];
  const samples: ScreenSample[] = [];
  for (const sample of made) samples.push({ ...sample, seen: await visit((page) => seenOn(page, sample, folder)) });
  return samples;
}

/** For each protocol, a link to its last point, with the ids in its panel. A point that is merged with another there, or kills a follower, gets its own link. */
async function typedLinks(visit: Visit): Promise<readonly Unseen[]> {
  const points = (await loadSearchLibrary()).tools.flatMap(({ crashPoint }) => crashPoint ?? []);
  const made: Unseen[] = [];
  for (const run of new Set(points.map((point) => point.run))) {
    const listed = await listedAt(visit, `#scenario=${run}&crash-points=1`, '[data-testid=crash-panel]');
    const linked = points.filter((point) => point.run === run && !listed.slice(0, -1).includes(point.id));
    for (const { id } of linked) {
      const link = `#scenario=${run}&crash=${id}`;
      const ids = await listedAt(visit, link, '[data-testid^=point-][aria-current]');
      made.push({ kind: 'crash points', link, item: ids.join(' ') });
    }
  }
  return made;
}

const listedAt = (visit: Visit, link: string, awaited: string): Promise<readonly string[]> =>
  visit(async (page) => {
    await page.goto(`/${link}`);
    await page.locator(awaited).waitFor();
    return pointIdsOn(page);
  });

async function sharePlayedPoint(page: Page): Promise<string> {
  await page.goto('/#scenario=s-2pc-1&crash=all-voted');
  await page.getByTestId('all-outcomes').check();
  await page.locator('body').press('End');
  return sharedLink(page);
}

const lecture = {
  title: 'The client',
  headline: 'C dies.',
  note: 'Choose another moment',
  file: 'files/client-lecture.md',
  text: `---
title: The client
---

## watch: C dies.

~~~stage
show client
open {protocol: two-phase-commit, participants: 3}
run settled
C transfer 10 from P1
until C receives VOTE
crash C
run 200ms
from here
run 20ms
~~~

[Choose another moment](crash-points:s-2pc-1)
`,
};
