import { describe, expect, it } from 'vitest';
import { phrasesIn } from './blocks';
import { type Lesson, plainText } from './lesson';
import { readLesson } from './read-lesson';

/** The text begins in line 5. */
function read(text: string, version?: number): Lesson {
  const lesson = readLesson({
    file: 'own.md',
    text: `---\ntitle: A\n${version ? `version: ${version}` : ''}\n---\n${text}`,
  });
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.problem));
  return lesson.value;
}
const notesOf = ({ notes = [] }: Lesson): string[] => notes.map(({ about, line }) => `${about} ${line}`);
const textsOf = ({ stops }: Lesson): string[] =>
  stops.flatMap(({ bodies }) => Object.values(bodies).map(({ blocks }) => plainText(phrasesIn(blocks))));

describe.each([1, undefined])('a lesson with version %s', (version) => {
  it.each([
    ['predict', 'ask\noption leader S1\noption leader S2', 'ab'],
    ['predict', 'ask\nanswer 2', 'ab'],
    ['predict', 'ask', 'ab'],
    ['break', 'beside {servers: 5}', 'ab'],
    ['predict', 'ask\nanswer 3', 'xyz'],
    ['predict', 'ask\noption leader S1\noption leader S2\noption no leader', 'xyz'],
    ['predict', 'no run', 'xyz'],
  ])('offers in a %s with %j the list %s', (kind, stage, items) => {
    const body = 'Choose one:\n\n- a\n- b\n\nS2 wins. Why?\n\n- x\n- y\n- z\n';
    const { stops } = read(`## ${kind}: Who?\n~~~stage\n${stage}\n~~~\n${body}### zh-CN: 谁？\n${body}`, version);
    const offered = Object.values(stops[0].bodies).map(({ blocks }) =>
      plainText(phrasesIn(blocks.filter((block) => block.type === 'list' && block.isChoices))),
    );
    expect(offered).toEqual([items, items]);
  });

  it.each([
    ['a <!-- b\n\n## Watch: Two\n\nc --> d', ['a <!-- b', 'c --> d']],
    ['a <!-- b\n## watch: S1 --> S2\nc', ['a <!-- b', 'c']],
    ['- <!-- b\n\n## watch: Two\n\nc <!-- d -->', ['<!-- b', 'c']],
    ['a <!-- b\n\n### zh-CN: 一\n\nc --> d', ['a <!-- b', 'c --> d']],
    ['a <!-- b\n~~~stage\nrun 1ms\n~~~\nc --> d', ['a <!-- bc --> d']],
    ['a <!-- b\n\n- c --> d', ['a <!-- bc --> d']],
  ])('keeps the parts of %j, with a note', (text, texts) => {
    const lesson = read(`## watch: One\n${text}`, version);
    expect([textsOf(lesson), notesOf(lesson)]).toEqual([texts, ['text 6']]);
  });

  it.each(['a\n\n<!--\n## watch: Two\n\nb\n-->', 'a <!-- b\n\nc -->'])('hides the comment of %j', (text) =>
    expect(textsOf(read(`## watch: One\n${text}`, version))).toEqual(['a']),
  );
});

it('a comment of version 2 can begin in a line and hide a stop', () =>
  expect(textsOf(read('## watch: One\na <!--\n## watch: Two\n-->', 2))).toEqual(['a']));

describe('a heading among stops', () => {
  it.each(['## predcit: A', '## Wacth： A', '## tyr: A', '## quiz: A', '## predict who wins', '### predict: A'])(
    'gets a note if it is %j',
    (heading) => expect(notesOf(read(`## watch: One\n${heading}\na\n${heading}`))).toEqual(['kind 6', 'kind 8']),
  );

  it('gets one in version 2 only if it resembles a kind', () =>
    expect(notesOf(read('## watch: A\n## Example: B\n## predcit: C\n## Predict: D', 2))).toEqual(['kind 7', 'kind 8']));

  it.each(['## watch: A\n### zh-CN: 一\n## Break\n## Watch the leader', '## Agenda\n## Example: A'])(
    'gets none in %j',
    (text) => expect(notesOf(read(text))).toEqual([]),
  );
});

describe('the brackets of LaTeX', () => {
  it.each([
    ['A quorum is\nabove \\(\\lfloor n/2 \\rfloor\\).', 7],
    ['\\[\nq > f\n\\]', 6],
    ['> - **\\(a*b*c\\)**', 6],
    ['| a |\n| - |\n| \\[x^2\\] |', 8],
    ['### Of \\(n\\)', 6],
  ])('get a note in %j', (text, line) => {
    expect(notesOf(read(`## watch: A\n${text}`, 2))).toEqual([`formula ${line}`]);
    expect(notesOf(read(`## watch: A\n${text}`))).toEqual([`formulaVersion ${line}`]);
  });

  it.each(['`\\(n\\)`', '~~~\n\\[ n \\]\n~~~', '\\[1, 2\\] \\[ \\] log\\[i + 1\\] \\[a\\_b\\]', '\\\\(n\\\\)'])(
    'get none in %j',
    (text) => expect(notesOf(read(`## watch: A\n${text}`, 2))).toEqual([]),
  );
});
