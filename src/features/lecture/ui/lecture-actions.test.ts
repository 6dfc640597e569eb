import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { fakeDatabase } from '../../course/ui/files/database-fixture';
import { tabFiles } from '../../course/ui/files/tab-files';
import { changed, draftOf, redone, undone } from '../model/draft';
import { withText } from '../model/lecture';
import { performLecture } from '../model/open-lecture';
import { paragraphOf } from '../model/typed-text';
import { draftIn, keep } from './lecture-actions';
import { createLectureStore } from './lecture-store';

function browser() {
  const records = new Map();
  const shelf = {
    isFull: false,
    read: (key) => records.get(key),
    write: (key, value) => {
      if (shelf.isFull) throw new DOMException('', 'QuotaExceededError');
      records.set(key, structuredClone(value));
    },
    remove: (key) => records.delete(key),
    keys: (start) => [...records.keys()].filter((key) => key.startsWith(start)),
  };
  const tab = () => ({
    store: createLectureStore(
      shelf,
      tabFiles(fakeDatabase(), 'tab', () => 1),
    ),
    library: { entries, scenarios: [], questions: [] },
    now: () => 1,
  });
  return { shelf, tab };
}

const stop = {
  kind: 'watch',
  lines: ['open {servers: 3}', 'run 5ms'],
  texts: { en: { headline: 'One', blocks: [], choices: [], afterwards: [] } },
};
const named = (en) => ({ title: { en }, stops: [stop] });
const titleIn = (tab) => draftIn(tab, 'a').value.lecture.title.en;

it('typing in one field is one change to undo', () => {
  const typed = ['b', 'bc'].reduce((draft, text) => changed(draft, named(text), 'title'), draftOf(named('a')));
  expect(undone(typed).lecture).toEqual(named('a'));
  expect(redone(undone(typed)).lecture).toEqual(named('bc'));
});

it('the editor does not perform a saved lecture a second time', () => {
  const { tab } = browser();
  keep(tab(), 'a', draftOf(named('first')));
  const { lecture } = draftIn(tab(), 'a').value;
  const withoutProtocols = { entries: [], scenarios: [], questions: [] };
  expect(performLecture(lecture, withoutProtocols).value.stops[0].stretch.to).toBe(5000);
});

it('a tab takes over the change of another, and can undo it', () => {
  const { tab } = browser();
  const one = tab();
  keep(one, 'a', draftOf(named('first')));
  keep(tab(), 'a', draftOf(named('second')));
  one.store.getState().refresh();
  expect(titleIn(one)).toBe('second');
  expect(undone(draftIn(one, 'a').value).lecture.title.en).toBe('first');
});

it('a change that the browser refuses to save stays in the tab', () => {
  const { shelf, tab } = browser();
  const one = tab();
  keep(one, 'a', draftOf(named('first')));
  shelf.isFull = true;
  keep(one, 'a', draftOf(named('second')));
  one.store.getState().refresh();
  expect([titleIn(one), one.store.getState().refused.a]).toEqual(['second', 'full']);
});

it('a change is refused if the file would no longer open', () => {
  const one = browser().tab();
  keep(one, 'a', draftOf(named('first')));
  const long = withText(stop, 'en', { blocks: paragraphOf([{ style: 'plain', text: 'a'.repeat(6000) }]) });
  expect(keep(one, 'a', draftOf({ title: { en: 'second' }, stops: [long] })).expected.id).toBe(
    'course.expected.paragraph',
  );
  expect(titleIn(one)).toBe('first');
});
