import { afterEach, describe, expect, it, vi } from 'vitest';
import { entries } from '../../../cli/entries';
import { shippedLibrary } from '../../../cli/lesson-files';
import { readStudyFile } from '../../../cli/study-files';
import { readQuestion } from '../../../engine/questions/question';
import { readScript } from '../../../engine/scenario/read-script';
import { readLink, viewIn } from '../../../engine/sharing/link';
import { pictureFor } from '../../../features/course/ui/picture/view-of';
import { poseNear } from '../../../features/practice/model/pose';
import { chooseSheet, chosenSheet } from '../../../state/page/chosen-sheet';
import { chooseLinkedView, chooseView, chosenView } from '../../../state/page/chosen-view';
import { createPage } from '../../../state/page/create-page';
import { currentState } from '../../../state/page/current-run';
import { followRunViews } from '../../../state/page/follow-run-views';
import { createPlayer } from '../../../state/player/create-player';
import { stillClock } from '../../../state/player/player-fixture';
import { partLoader } from '../../../ui/panels/part-loader';
import { inside as ofEnsemble } from '../../zookeeper/panels/inside';
import { inside as ofService } from '../panels/inside';

const library = shippedLibrary(entries);
const [ensemble, service] = ['zookeeper', 'zookeeper-service'].map((id) =>
  entries.find(({ protocol }) => protocol.id === id),
);

describe('the sheet that a run names', () => {
  function pageWithLogs() {
    const page = createPage(createPlayer(library, stillClock(), { language: 'en', isWorkbench: false }));
    followRunViews(page);
    chooseView('logs', ensemble);
    const shown = () => [chosenView(currentState(page).entry), chosenSheet()];
    const open = (id) => {
      currentState(page).open(library.scenarios.find((each) => each.id === id));
      return shown();
    };
    return { open, shown };
  }
  afterEach(() => {
    chooseView(null, ensemble);
    chooseSheet(null);
  });

  it('beats the chosen view and the main view, for that run only', () =>
    expect(['fle-1', 'bc-2', 'session-buckets', 'session-close'].map(pageWithLogs().open)).toEqual([
      ['inside', 'votes'],
      ['logs', null],
      ['inside', 'sessions'],
      ['znodes', null],
    ]));

  it.each([
    ['', ['inside', 'votes']],
    ['&view=time', ['time', null]],
    ['&view=inside', ['inside', null]],
    ['&view=inside&sheet=start-up&full=1', ['inside', 'start-up']],
  ])('yields only to a link that names a view: %s', async (words, wanted) => {
    const { open, shown } = pageWithLogs();
    const address = { hash: `#scenario=fle-1${words}`, search: '' };
    expect((await readLink(address)).type).toBe('place');
    open('fle-1');
    chooseLinkedView(viewIn(address), ensemble);
    expect(shown()).toEqual(wanted);
  });
});

it.each(['&view=inside&sheet=vote', '&view=logs&sheet=votes', '&sheet=votes'])(
  'a link with %s is an error',
  async (words) =>
    expect((await readLink({ hash: `#scenario=fle-1${words}`, search: '' })).problem.id).toBe('sharing.problem.sheet'),
);

it('a file that names no sheet in `view` gets the line and the choices', () => {
  const fileWith = (fields) => ({ file: 'own.txt', text: `---\nview: inside vote\n${fields}---\n` });
  const problem = {
    line: 2,
    found: expect.stringContaining('inside vote'),
    expected: { values: { what: expect.stringContaining('inside votes') } },
  };
  expect(readScript(fileWith(''), entries).problems).toMatchObject([problem]);
  expect(readStudyFile(fileWith('topic: election\nkind: number\n'), readQuestion).problem).toMatchObject(problem);
});

it('the entries list the sheets that they load', () =>
  expect([ensemble.sheets, service.sheets]).toEqual(
    [ofEnsemble, ofService].map(({ sheets }) => sheets.map(({ id }) => id)),
  ));

it('a stop hides a sheet before the answer, and in a run that lacks it', ({ onTestFinished }) => {
  const has = vi.spyOn(partLoader, 'has').mockReturnValue(true);
  onTestFinished(() => has.mockRestore());
  expect(pictureFor(ensemble, 'inside', true)).toBe('logs');
  expect(pictureFor(ensemble, 'inside', false)).toBe('inside');
  expect(pictureFor(ensemble, 'inside catch-up', true)).toBe('logs');
  expect(pictureFor(ensemble, 'inside catch-up', false)).toBe('inside catch-up');
  expect(pictureFor(ensemble, 'inside sessions', false)).toBe('disks');
});

it.each(library.questions.filter(({ viewUntil }) => viewUntil.text !== ''))(
  'the replay of $id ends at its moment',
  (question) => {
    for (const seed of [1, 2, 3, 4]) {
      const { prompts, replayed, whole } = poseNear(question, seed, entries).value;
      expect(replayed.steps.length).toBeGreaterThan(prompts[0].past.steps.length);
      expect(replayed.steps.length).toBeLessThan(whole.steps.length);
    }
  },
);
