import { expect, it } from 'vitest';
import { createPage } from '../../state/page/create-page';
import { routeAt } from '../../state/page/routes';
import { playerOf } from '../../state/player/player-fixture';
import { markupIn } from '../page/page-fixture';
import { useWayBack } from './use-way-back';

const page = createPage(playerOf('---\nservers: 3\n---\n'));
const Label = () => useWayBack()?.labelId;

function labelOfWayTo(address: string): string {
  const { where, go } = page.getState();
  go({ origin: { scenario: where.scenario, route: routeAt(address) } });
  return markupIn(page, <Label />);
}

it('names the screen that has opened the run', () => {
  const labels = ['#round=practice', '#check=rules', '#table=costs', '#logs', '#runs'].map(labelOfWayTo);
  expect(labels).toEqual(['study.back', 'check.back', 'costs.back', 'check.logs.back', 'course.back.runs']);
});
