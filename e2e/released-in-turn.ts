import { untilShown } from './stored-work';
import { expect, type Page, test } from './test';

export interface Check {
  /** The samples of one kind share a page. */
  readonly kind: string;
  readonly name: string;
  /** It needs a newly started page and empty storage, as stored data does. */
  readonly isAlone?: boolean;
  run(page: Page): Promise<void>;
}

type PageChecks = readonly [title: string, checks: readonly Check[]];

/** The checks of each page, by a title. Samples that stand alone can have the same name, so those after the first get a number. */
export function byPage(checks: readonly Check[]): readonly PageChecks[] {
  const titleOf = ({ kind, name, isAlone }: Check): string => (isAlone ? `${kind}, ${name}` : kind);
  return [...Map.groupBy(checks, titleOf)].flatMap(([title, same]): PageChecks[] =>
    same[0]?.isAlone ? same.map((check, i) => [i === 0 ? title : `${title} (${i + 1})`, [check]]) : [[title, same]],
  );
}

/** The first sample starts the page. The others open in it, which is much cheaper. */
export async function runInTurn(page: Page, checks: readonly Check[]): Promise<void> {
  // A step must run out of time before its test does, so that the failure names the sample.
  const { timeout } = test.info();
  test.setTimeout(timeout * (checks.length + 1));
  for (const [i, { name, run }] of checks.entries()) {
    const step = async (): Promise<void> => {
      if (i > 0) await clear(page);
      await run(page);
    };
    await test.step(name, step, { timeout }).catch((cause) => {
      throw new Error(`the sample "${name}" has failed`, { cause });
    });
  }
}

/** Shows a step and a view that no sample has, so that none can pass on what the last one has left. */
async function clear(page: Page): Promise<void> {
  // Each frame gets a new document anyway.
  if (page.frames().length > 1) return;
  await page.goto('/#scenario=main-job&step=1&view=time');
  await page.waitForFunction(() => location.hash === '');
  await untilShown(page, { playheads: [1] });
  await expect(page.getByTestId(/^(?:pair|course|study|check-answer|dialog-.*)$/)).toHaveCount(0);
}
