import { expect, type Locator, type Page } from './test';

/** Records each new text of a live region. Call it before the page opens. The result returns the texts so far. */
export async function listen(page: Page): Promise<() => Promise<string>> {
  await page.addInitScript(() => {
    const heard: string[] = [];
    Object.assign(window, { heard });
    new MutationObserver((changes) => {
      const regions = changes.map(({ target }) =>
        (target instanceof Element ? target : target.parentElement)?.closest('[aria-live], [role=status]'),
      );
      for (const region of new Set(regions))
        if (region?.textContent && region.checkVisibility()) heard.push(region.textContent);
    }).observe(document, { subtree: true, childList: true, characterData: true });
  });
  return () => page.evaluate(() => window.heard.join('\n'));
}

/** Goes to a control with the Tab key alone. */
export async function tabTo(control: Locator, key = 'Tab'): Promise<void> {
  const element = await control.elementHandle();
  const isFocused = () => element.evaluate((each) => each === document.activeElement);
  for (let left = 40; left > 0 && !(await isFocused()); left--) await control.page().keyboard.press(key);
  await expect(control).toBeFocused();
}

/** Goes to a control, and presses Enter. */
export async function activate(control: Locator, key = 'Tab'): Promise<void> {
  await tabTo(control, key);
  await control.page().keyboard.press('Enter');
}

/** The texts of the elements that stand above the one before them in the document, or in its row and to its left. */
export async function misplaced(elements: Locator): Promise<readonly string[]> {
  await expect(elements.nth(1)).toBeAttached();
  return elements.evaluateAll((all) =>
    all.slice(1).flatMap((element, i) => {
      const [before, box] = [all[i].getBoundingClientRect(), element.getBoundingClientRect()];
      const isInRow = box.top < before.bottom - before.height / 2;
      return box.bottom <= before.top || (isInRow && box.right <= before.left) ? element.textContent : [];
    }),
  );
}
