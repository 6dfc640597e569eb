import { type JSX, memo, useLayoutEffect } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { PerformedLesson } from '../../../../engine/lessons/perform-lesson';
import { presenting } from '../../../../state/page/talk/presenting';
import { Button } from '../../../../ui/controls';
import type { HeaderTool } from '../../../../ui/header/tools';
import { lessonMenu } from '../lesson-menu';
import { usePrintTools } from './use-print-tools';

interface LessonToolsProps {
  readonly lesson: PerformedLesson;
  readonly isInMenu: boolean;
}

/** Present and Print, as buttons or in the menu of the header. */
export const LessonTools = memo(function LessonTools({ lesson, isInMenu }: LessonToolsProps): JSX.Element {
  const t = useWords();
  const print = usePrintTools(lesson);
  const present = { id: 'lesson-present', label: t('story.present'), act: () => presenting.begin(Date.now()) };
  const tools = [present, ...print.tools];
  useLayoutEffect(() => {
    if (!isInMenu) return;
    lessonMenu.setState(tools, true);
    return () => lessonMenu.setState([], true);
  });
  return (
    <>
      {!isInMenu && tools.map(buttonFor)}
      {print.output}
    </>
  );
});

export function PrintButtons({ lesson }: Pick<LessonToolsProps, 'lesson'>): JSX.Element {
  const { tools, output } = usePrintTools(lesson);
  return (
    <>
      {tools.map(buttonFor)}
      {output}
    </>
  );
}

const buttonFor = ({ id, label, act }: HeaderTool): JSX.Element => (
  <Button key={id} data-testid={id} onClick={act}>
    {label}
  </Button>
);
