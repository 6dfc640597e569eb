import { expect, it } from 'vitest';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { markupIn } from '../../../ui/page/page-fixture';
import '../../../cli/provide-texts';
import { entry, playerOf } from '../../../state/player/player-fixture';
import { sourceOf } from '../../../state/player/source-fixture';
import { ScenarioChoice } from './scenario-choice';

let page: PageStore;

it('offers each scenario once, by lesson', () => {
  page = createPage(playerOf('---\nservers: 3\n---\n'));
  const scenarios = [sourceOf('a', '---\ntitle: "A"\n---\n'), sourceOf('b', '---\nquestion: "B?"\n---\n')];
  const lessons = [{ id: 'one', title: { en: 'One' }, deeper: [{ kind: 'run', id: 'b' }] }];
  const markup = markupIn(
    page,
    <ScenarioChoice registry={{ entries: [entry], scenarios }} lessons={lessons} choose={() => {}} />,
  );
  expect(markup.match(/(?<=<option value=")\w+/g)).toEqual(['b', 'a']);
});
