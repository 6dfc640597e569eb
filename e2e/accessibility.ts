import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import type axe from 'axe-core';

// Each page parses it again, so take the small build.
const source = readFileSync('node_modules/axe-core/axe.min.js', 'utf8');

interface Looked {
  /** A selector. The default is the whole page. */
  readonly part?: string;
  /** The names of axe rules. The default is all of them. */
  readonly rules?: string[];
}

/** The problems that axe finds in a part of the page, once that part is visible. */
export async function violationsIn(page: Page, { part = 'html', rules }: Looked = {}): Promise<readonly string[]> {
  await expect(page.locator(part).first()).toBeVisible();
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(source);
  return page.evaluate(
    async ([selector, runOnly]) => {
      const { axe: inPage } = window as unknown as { axe: typeof axe };
      // The other results of axe take most of its time.
      const { violations } = await inPage.run(selector, {
        resultTypes: ['violations'],
        preload: false,
        elementRef: true,
        ...runOnly,
      });
      // A card or znode rewords its drawing for a screen reader. The guide lists that under WCAG 2.5.3.
      const isKnown = (id, element) =>
        id === 'label-content-name-mismatch' && element.matches('[data-process], [data-znode]');
      return violations.flatMap(({ id, nodes }) =>
        nodes
          .filter(({ element }) => !isKnown(id, element))
          .map(({ html, failureSummary }) => `${id}: ${html.slice(0, 200)} ${failureSummary}`),
      );
    },
    [part, rules ? { runOnly: rules } : {}] as const,
  );
}
