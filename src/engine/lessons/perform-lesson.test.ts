import { expect, it } from 'vitest';
import { entry } from '../../state/player/player-fixture';
import { performLesson } from './perform-lesson';
import { readLesson } from './read-lesson';

const lessonWith = (line) => `---
title: Own
---
## break: Two runs.
~~~stage
id both
show logs
open {servers: 3}
run 2ms
from here
run 3ms
beside {servers: 5}
~~~
- Three
- Five

## remember: Again.
~~~stage
show cards
${line}
~~~
`;
const perform = (line) =>
  performLesson(readLesson({ file: 'own.md', text: lessonWith(line) }).value, {
    entries: [entry],
    scenarios: [],
    questions: [],
  });

it.each([
  ['replay both', 'stretch'],
  ['replay both beside', 'second'],
])('“%s” shows that run again, with its picture', (line, run) => {
  const [both, again] = perform(line).value.stops;
  expect(again.stretch.trace).toBe(both[run].trace);
  expect([again.stretch.from, again.stretch.to, again.picture]).toEqual([2000, 5000, 'logs']);
});

it('a replay of an unknown stop is refused', () => {
  expect(perform('replay other').problem).toMatchObject({ line: 20, found: 'other' });
});
