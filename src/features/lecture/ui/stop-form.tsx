import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { plainText } from '../../../engine/lessons/lesson';
import { letterOf, textOf } from '../../../engine/lessons/lesson-text';
import type { PerformedStop } from '../../../engine/lessons/perform-lesson';
import type { StopText } from '../../../engine/lessons/stop-text';
import { usePage } from '../../../state/page/use-page';
import { type LectureStop, shownText, withOptionCount, withText } from '../model/lecture';
import { blank } from '../model/lecture-markdown';
import { stageLines } from '../model/stage-lines';
import { notesIn, phrasesOf, remarkIn, withNotes, withRemark } from '../model/typed-text';
import { TextField } from './text-field';
import { changeStop, useEditing } from './use-editing';

/** The texts of the open stop, in the language of the page. */
export function StopForm({ stop }: { readonly stop: PerformedStop }): JSX.Element {
  const editing = useEditing();
  const language = usePage((page) => page.language);
  const { headline, blocks, choices, afterwards } = shownText(stop, language);
  const { keyPoints } = textOf(stop, language);
  const field = (name: string, value: string, changes: (text: string) => Partial<StopText>) => ({
    name,
    value,
    set: (text: string) => changeStop(editing, (each) => withText(each, language, changes(text)), name),
  });
  const hasChoices = choices.length > 0;
  const isPoints = stop.kind === 'remember' && keyPoints === null;
  return (
    <div className="lecture-form">
      <TextField
        {...field(stop.kind === 'predict' ? 'question' : 'headline', headline, (text) => ({ headline: text }))}
        placeholder={keyPoints?.title}
      />
      {hasChoices && <Options stop={stop} />}
      <TextField {...field('remark', remarkIn(blocks), (text) => ({ blocks: withRemark(blocks, text) }))} />
      <TextField
        {...field(isPoints ? 'points' : 'notes', notesIn(blocks), (text) => ({
          blocks: withNotes(blocks, text, !hasChoices),
        }))}
        hasLines
      />
      {hasChoices && (
        <TextField
          {...field('afterwards', notesIn(afterwards), (text) => ({ afterwards: withNotes(afterwards, text, true) }))}
          hasLines
        />
      )}
    </div>
  );
}

/** More do not fit on a projector. */
const mostOptions = 6;

/** The options of a prediction, or the names of two runs. */
function Options({ stop }: { readonly stop: PerformedStop }): JSX.Element {
  const t = useWords();
  const editing = useEditing();
  const language = usePage((page) => page.language);
  const { choices } = shownText(stop, language);
  const type = (i: number, text: string): void =>
    changeStop(
      editing,
      (each) => withText(each, language, { choices: choices.with(i, phrasesOf(text)) }),
      `option ${i}`,
    );
  const answer = stop.kind === 'predict' ? stop.answer : null;
  const marked = (each: LectureStop, right: number | null): LectureStop =>
    stop.kind === 'predict' ? { ...each, lines: stageLines({ ...stop, answer: right }) } : each;
  const count = (length: number): void =>
    changeStop(editing, (each) => withOptionCount(answer === length ? marked(each, null) : each, length));
  return (
    <fieldset className="lecture-options">
      <legend>{t(`lecture.options.${stop.kind}`)}</legend>
      {choices.map((phrases, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an option is known by its letter
        <div key={i}>
          <b>{letterOf(i)}</b>
          <input
            className="field"
            aria-label={letterOf(i)}
            data-testid="lecture-option"
            value={plainText(phrases) === blank ? '' : plainText(phrases)}
            onChange={({ target }) => type(i, target.value)}
          />
          {stop.kind === 'predict' && (
            <input
              type="checkbox"
              aria-label={t('lecture.options.right', { letter: letterOf(i) })}
              data-testid="lecture-right"
              checked={answer === i}
              onChange={({ target }) => changeStop(editing, (each) => marked(each, target.checked ? i : null))}
            />
          )}
        </div>
      ))}
      {stop.kind === 'predict' && (
        <div className="lesson-tools">
          <button
            type="button"
            data-testid="lecture-more"
            disabled={choices.length >= mostOptions}
            onClick={() => count(choices.length + 1)}
          >
            {t('lecture.options.add')}
          </button>
          <button type="button" disabled={choices.length <= 2} onClick={() => count(choices.length - 1)}>
            {t('lecture.options.remove')}
          </button>
        </div>
      )}
    </fieldset>
  );
}
