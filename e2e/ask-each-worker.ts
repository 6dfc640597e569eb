import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect } from '@playwright/test';

/**
 * Asks the workers of histories, rules, the checker, animations and real logs for one result each, from `#history` on.
 * `until` evaluates an expression in the page until it has a value, and returns that.
 */
export async function askEachWorker({ until }) {
  const inPage = (code, ...values) => until(`(${code})(...${JSON.stringify(values)})`);
  const go = (hash) => until(`(location.hash = ${JSON.stringify(hash)})`);
  const press = (selector, text = '') => inPage(pressButton, selector, text);
  const read = (id, pattern) =>
    until(`document.querySelector('[data-testid=${id}]')?.textContent.match(${pattern})?.[0]`);
  await until(`document.querySelector('html[data-kept] [data-testid=history-answer]') !== null`);
  await inPage(countWorkers);

  await go('#logs');
  const logs = ['zk-a', 'zk-b', 'zk-c'].map((name) => [
    `${name}.log`,
    gunzipSync(readFileSync(`test/real-logs/testdata/zk-trunc/${name}.log.gz`)).toString(),
  ]);
  await inPage(dropFiles, logs);
  expect(await read('diagnosis', /The leader [^.]*/)).toBe('The leader S3 fell silent');

  const appends = Array.from({ length: 12 }, (_, i) => `C${i} 0..9 append x ${i}.\n`).join('');
  await go(`#${new URLSearchParams({ history: `${appends}R 10..11 read x 1.` })}`);
  expect(await read('history-answer', /is (not )?linearizable/)).toBe('is not linearizable');

  await until(`localStorage.setItem('ensemble.rule.decide', "function decide() { return 'commit'; }") ?? true`);
  await go('#rule=decide');
  await press('button', 'Try to break it');
  expect(await read('rule-answer', /is unsafe|No harm|No difference/)).toBe('is unsafe');

  await press('button', 'Play it');
  await until(`location.hash === ''`);
  await press('.is-above-run [data-testid=open-menu]');
  await press('[data-testid=open-check]');
  expect(await read('check-answer', /Yes|not within these bounds/)).toBe('Yes');

  await inPage(dropFiles, [['short.txt', '---\nprotocol: raft\nservers: 1\n---\nrun 1ms\n']]);
  await until(`location.hash === ''`);
  await press('[data-testid=open-export]');
  await press('[data-testid=export-tab-animation]');
  await press('[data-testid=export-animation]');
  expect(await read('export-said', /frames?|could not/)).toMatch(/frame/);

  expect(await until('answeringWorkers.size')).toBe(5);
}

// These functions run in the page.

function countWorkers() {
  window.answeringWorkers = new Set();
  window.Worker = class extends Worker {
    constructor(address, options) {
      super(address, options);
      this.addEventListener('message', () => window.answeringWorkers.add(String(address)));
    }
  };
  // A download would leave a file in the user's folder.
  HTMLAnchorElement.prototype.click = function () {
    if (this.download === '') HTMLElement.prototype.click.call(this);
  };
  return true;
}

function pressButton(selector, text) {
  const button = [...document.querySelectorAll(selector)].find(
    (each) => each.textContent.includes(text) && !each.disabled,
  );
  button?.click();
  return button !== undefined;
}

function dropFiles(files) {
  const dataTransfer = new DataTransfer();
  for (const [name, text] of files) dataTransfer.items.add(new File([text], name));
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  return true;
}
