import { delimiter, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { aptCommand, candidates, firstInstalled, firstThatStarts, installCommands } from './find-browser.mjs';

describe('candidates', () => {
  it("puts what the environment names first, then Playwright's own, then the system's", () => {
    const env = { PATH: ['/usr/bin', '/opt/bin'].join(delimiter), CHROME_PATH: '/a', PUPPETEER_EXECUTABLE_PATH: '/b' };
    const paths = candidates(env, 'linux', '/playwrights');
    expect(paths.slice(0, 3)).toEqual(['/a', '/b', '/playwrights']);
    const shells = ['/usr/bin', '/opt/bin'].map((folder) => join(folder, 'chromium-headless-shell'));
    expect(paths.slice(3, 5)).toEqual(shells);
    expect(paths).toContain(join('/opt/bin', 'chromium'));
  });

  it('ignores empty variables', () => {
    expect(candidates({ CHROME_PATH: '' }, 'linux', null)).toEqual([]);
  });

  it('contain the standard paths of other systems', () => {
    const mac = candidates({}, 'darwin', null);
    expect(mac).toContain('/Applications/Google Chrome.app/Contents/MacOS/Google Chrome');
    const windows = candidates({ PROGRAMFILES: 'C:\\Program Files' }, 'win32', null);
    expect(windows).toContain('C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe');
  });
});

describe('firstThatStarts', () => {
  it('skips files that do not start', () => {
    expect(firstThatStarts(['/stub', '/good', '/better'], (path) => path !== '/stub')).toBe('/good');
    expect(firstThatStarts(['/stub'], () => false)).toBeNull();
  });
});

describe('firstInstalled', () => {
  const triedUntil = async (available: string | null, apt: readonly string[] | null) => {
    const tried: (string | undefined)[] = [];
    const run = async (command: readonly string[]) => tried.push(command.at(-1));
    await firstInstalled(installCommands(apt), run, () => (tried.at(-1) === available ? available : null));
    return tried;
  };

  it("tries the headless shell, then the distribution's Chromium, then Playwright's", async () => {
    const all = ['update', 'chromium-headless-shell', 'chromium', '--with-deps'];
    expect(await triedUntil('chromium-headless-shell', ['apt-get'])).toEqual(all.slice(0, 2));
    expect(await triedUntil('chromium', ['apt-get'])).toEqual(all.slice(0, 3));
    expect(await triedUntil(null, ['apt-get'])).toEqual(all);
  });

  it('uses apt-get only for root', async () => {
    expect(await triedUntil(null, aptCommand(true, 0))).toContain('update');
    expect(await triedUntil(null, aptCommand(true, 1000))).toEqual(['chromium']);
  });

  it("downloads Playwright's Chromium if there is no apt-get", async () => {
    expect(await triedUntil(null, null)).toEqual(['chromium']);
  });
});
