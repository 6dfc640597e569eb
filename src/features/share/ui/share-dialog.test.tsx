import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { playerOf } from '../../../state/player/player-fixture';
import { markupIn } from '../../../ui/page/page-fixture';
import { Made } from './share-dialog';

let page: PageStore;

function shown(link: string, isName: boolean): string {
  page = createPage(playerOf('---\nservers: 3\n---\n'));
  const ports = { link: () => new Promise<never>(() => undefined), iframe: () => '' };
  const made = { ok: true, link, isLong: false, isShipped: true, isName } as const;
  return markupIn(page, <Made made={made} ports={ports} />);
}

it('a link that only names a run does not claim to contain it', () => {
  const address = 'https://example.org/';
  expect(shown(address, true)).toContain('names this run');
  expect(shown(address, true)).not.toContain('contains the whole run');
  expect(shown(address, false)).toContain('contains the whole run');
});

it('a link that only this computer can open comes with another way to share the run', () => {
  const t = createTranslator('en');
  for (const name of ['find.export', 'export.scenario'])
    expect(shown('http://localhost:4173/', false)).toContain(`“${t(name)}”`);
});
