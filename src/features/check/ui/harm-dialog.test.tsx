import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { check } from '../../../engine/checker/check';
import { finished } from '../../../engine/checker/search';
import { glance } from '../../../engine/findings/job';
import { lossPlan } from '../../../engine/findings/loss-plan';
import { models, planFor } from '../../../engine/findings/search-fixture';
import { createPage } from '../../../state/page/create-page';
import { playerOf } from '../../../state/player/player-fixture';
import { markupIn } from '../../../ui/page/page-fixture';
import { HarmDialog } from './harm-dialog';
import { startSearch } from './use-search';

it('“Can it do harm?” names its bounds if it has found nothing', () => {
  const { entry, model, question } = lossPlan(planFor('raft', null), 0);
  // Without a restart, the forgotten vote is harmless.
  const harmless = { ...question, bounds: { ...question.bounds, restarts: 0 } };
  const finding = finished(check(model, harmless, { states: 1e6, bytes: 1e9, walks: 0 }));
  const start = (_, report) => report({ type: 'finding', finding });
  startSearch(start, question, glance, () => {});

  const page = createPage(playerOf('---\nprotocol: raft\nservers: 5\n---\n', undefined, entry));
  page.getState().openDialog('harm', { loss: { what: 'vote', kind: 'server' } });
  const markup = markupIn(page, <HarmDialog checker={{ registry: { entries, scenarios: [] }, models, start }} />);
  expect(markup).toMatch(
    /A server forgets its vote.*no harm within these bounds.*Raft with 3 servers.*1 crash, 1 restart.*lose its vote/s,
  );
});
