import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { byLesson } from '../../../engine/lessons/contents';
import type { LessonHead } from '../../../engine/lessons/lesson';
import type { Registry, ScenarioSource } from '../../../engine/runs/registry';
import { usePage } from '../../../state/page/use-page';
import { headingIn } from '../../../state/player/story/heading';
import { Field } from '../../../ui/controls';
import { useLessonName } from '../../../ui/hooks/use-lesson-name';

interface ScenarioChoiceProps {
  readonly registry: Registry;
  readonly lessons: readonly LessonHead[];
  choose(source: ScenarioSource | null): void;
}

export function ScenarioChoice({ registry, lessons, choose }: ScenarioChoiceProps): JSX.Element {
  const t = useWords();
  const language = usePage((state) => state.language);
  const { scenarios } = registry;
  const change = (wanted: string): void => choose(scenarios.find((scenario) => scenario.id === wanted) ?? null);
  const lessonName = useLessonName();
  return (
    <Field label={t('lock-step.dialog.scenario')}>
      <select className="field" name="scenario" defaultValue="" onChange={({ target }) => change(target.value)}>
        <option value="" disabled>
          {t('lock-step.dialog.choose')}
        </option>
        {byLesson('run', scenarios, lessons).map(({ lesson, members }) => (
          <optgroup key={lesson?.id ?? ''} label={lessonName(lesson)}>
            {members.map((scenario) => (
              <option key={scenario.id} value={scenario.id}>
                {headingIn(scenario, language).title}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </Field>
  );
}
