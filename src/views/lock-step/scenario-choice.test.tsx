import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import '../../cli/provide-texts';
import { installPlayer } from '../../player/player';
import { entry, playerOf } from '../../player/player-fixture';
import { sourceOf } from '../../player/source-fixture';
import { ScenarioChoice } from './scenario-choice';

it('offers each scenario once, and first those that answer a question', () => {
  installPlayer(playerOf('---\nservers: 3\n---\n'));
  const scenarios = [sourceOf('a', '---\ntitle: "A"\n---\n'), sourceOf('b', '---\nquestion: "B?"\n---\n')];
  const groups = [{ name: 'zookeeper.group.election', scenarios }];
  const markup = renderToStaticMarkup(
    <ScenarioChoice registry={{ entries: [entry], scenarios }} groups={groups} choose={() => {}} />,
  );
  expect(markup.match(/(?<=<option value=")\w+/g)).toEqual(['b', 'a']);
});
