import type { Page } from '@playwright/test';
import { packages } from '../../src/protocols/packages';
import { examples, linkTo, playerOf } from './make-runs';
import { readStorage, savedRunButtons, sharedLink, untilShown } from './page';
import { isPair, type Samples } from './samples';
import { showsOfLink } from './shows';
import type { Visit } from './with-page';

/** Opens each link with branches in one browser, which saves its run. */
export function makeSavedRuns(visit: Visit, links: readonly Samples['links'][]): Promise<Samples['saved-runs']> {
  const opened = links.filter(({ name }) => name.endsWith(', branches'));
  return visit(async (page) => {
    for (const { link, shows } of opened) {
      await page.goto('about:blank');
      await page.goto(`/${link}`);
      await untilShown(page, shows);
      await page.locator('html[data-kept]').waitFor();
    }
    return savedRunsOn(page, 'a run of each protocol', opened);
  });
}

/** The storage of a page that has shown these runs, in this order. Each of them has acts of the user. */
export async function savedRunsOn(
  page: Page,
  name: string,
  shown: readonly Samples['links'][],
): Promise<Samples['saved-runs']> {
  const stored = await readStorage(page);
  // With another run on the page, the list has all of them, newest first.
  await page.goto('/#scenario=main-job');
  const buttons = await savedRunButtons(page);
  await buttons.nth(shown.length - 1).waitFor();
  const listed = await buttons.evaluateAll((all) => all.map(({ firstChild }) => firstChild?.textContent ?? ''));
  // A cluster that was only opened on the way is listed too, without acts after its title.
  const titles = [...new Set(listed.filter((title) => title.includes(': ')))];
  if (titles.length !== shown.length) throw new Error(`${name}: expected ${shown.length} runs in ${listed.join('; ')}`);
  const runs = shown.toReversed().map(({ shows }, i) => ({ title: titles[i] ?? '', shows }));
  return { name, stored, runs };
}

/** The page plays a second run on to the instant of the first. So each pair is opened there, and shared again. */
export async function withJoinedPairs(
  visit: Visit,
  links: readonly Samples['links'][],
): Promise<readonly Samples['links'][]> {
  const joined = async (page: Page, { name, link, shows }: Samples['links']): Promise<Samples['links']> => {
    await page.goto(`/${link}`);
    await untilShown(page, shows);
    const shared = await sharedLink(page);
    return { name, link: shared, shows: await showsOfLink(shared) };
  };
  const samples: Samples['links'][] = [];
  for (const sample of links) samples.push(isPair(sample) ? await visit((page) => joined(page, sample)) : sample);
  return samples;
}

/** For each protocol that the checker knows, turns a rule off and plays what the checker finds. */
export async function makeFindings(visit: Visit): Promise<readonly Samples['links'][]> {
  const links: Samples['links'][] = [];
  for (const { name, start } of await withoutRule()) {
    const link = await visit(async (page) => {
      await page.goto(`/${start}`);
      await page.getByTestId('what-breaks').click();
      await page.getByTestId('play-found').click();
      await page.getByTestId('play-found').waitFor({ state: 'detached' });
      await page.keyboard.press('End');
      return sharedLink(page);
    });
    links.push({ name: `${name}, finding`, link, shows: await showsOfLink(link) });
  }
  return links;
}

/** A link to a run without a rule for each model: a shipped one, or else a new cluster without the rule of its first trial. */
async function withoutRule(): Promise<readonly { readonly name: string; readonly start: string }[]> {
  const models = (await Promise.all(packages.map(({ parts }) => parts.explain()))).flatMap(({ models = [] }) => models);
  const shipped = examples({ hasRuleOff: true }).map(({ scenario }) => playerOf(scenario));
  const starts = new Map(models.map((model) => [model.protocol.id, model.trials]));
  return Promise.all(
    [...starts].map(async ([protocol, trials]) => {
      const [rule = ''] = Object.entries(trials).find(([, trial]) => !('whyNot' in trial)) ?? [];
      const parts = { fields: { protocol, rules: { [rule]: 'off' } }, firstLine: 1, lines: ['run 10ms'] };
      const player = shipped.find((each) => each.getState().entry.protocol.id === protocol);
      return { name: protocol, start: await linkTo(player ?? playerOf({ id: 'mine', parts })) };
    }),
  );
}
