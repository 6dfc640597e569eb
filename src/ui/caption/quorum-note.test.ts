import { expect, it } from 'vitest';
import { notesBehind } from './quorum-note';

const majority = { note: 'A majority of five is three.', isGeneral: true };
const old = { note: 'A majority is not enough.', isGeneral: false };
const fresh = { text: 'An epoch is a number.', isNew: true };
const known = { ...fresh, isNew: false };

it.each([
  ['leaves what fits every tally for the end of the line', majority, known, '', [known.text]],
  ['does not repeat the reason of the claim', old, known, old.note, [known.text]],
  ['explains a new term first', old, fresh, '', [fresh.text, old.note]],
  ['says what is special about a tally before an older term', old, known, '', [old.note, known.text]],
])('%s', (_, note, term, reason, shown) => {
  expect(notesBehind(note, term, reason)).toEqual(shown);
});
