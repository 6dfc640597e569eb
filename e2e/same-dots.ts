import { execFileSync } from 'node:child_process';
import { expect } from '@playwright/test';

/** The address of a chart, and the call that has the same runs. These two are cheap, and cover times and outcomes. */
const charts = [
  ['#experiment=random-faults', 'random-faults --row zookeeper'],
  [`#experiment=outage&setup=${encodeURIComponent('{"protocol":"raft","servers":"3"}')}`, 'outage --setup -'],
];
const input = '---\nprotocol: raft\nservers: 3\n---\n';

/**
 * Exports charts as CSV, and compares them with the output of the command.
 * `until` evaluates an expression in the page until it has a value, and returns that.
 */
export async function expectSameDots({ until }) {
  const press = (selector) => until(`(${pressButton})(${JSON.stringify(selector)})`);
  await until(`document.querySelector('html[data-kept]') !== null`);
  await until(`(${keepDownloads})()`);
  for (const [hash, call] of charts) {
    await until(`(location.hash = '#course')`);
    await until(`document.querySelector('[data-testid=dot-chart]') === null`);
    await until(`(location.hash = ${JSON.stringify(hash)})`);
    await until(`document.querySelector('[data-testid=dot-chart][data-done=true]') !== null`);
    await press('button[data-testid=export-chart]');
    await press('[data-testid=export-csv]');
    const args = ['lib/ensemble.js', 'experiment', ...call.split(' '), '--format', 'csv'];
    const printed = execFileSync(process.execPath, args, { input, encoding: 'utf8' });
    expect(printed.split('\n').length).toBeGreaterThan(100);
    expect(await until('downloads.pop()')).toBe(printed);
  }
}

// These functions run in the page.

/** A real download would leave a file in the user's folder. */
function keepDownloads() {
  window.downloads = [];
  URL.createObjectURL = (blob) => {
    blob.text().then((text) => window.downloads.push(text));
    return '';
  };
  HTMLAnchorElement.prototype.click = () => undefined;
  return true;
}

function pressButton(selector) {
  const button = document.querySelector(`${selector}:enabled`);
  button?.click();
  return button !== null;
}
