import { type JSX, useEffect, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { memoryOver } from '../../../state/page/memory';
import { presenting } from '../../../state/page/talk/presenting';
import { Button } from '../../../ui/controls';
import { useKeys } from '../../../ui/keys/use-keys';
import { presenterActionOf } from '../../../ui/keys-sheet/presenter-keys';
import { PlaceLink } from '../../course/ui/around/links';
import { useDesk } from './use-desk';

const tab = memoryOver(() => window.sessionStorage);
const key = 'lecture.covered';

/** After a talk, the tab may still be on a projector. So the editor stays covered until the user asks for it, also after a reload. */
export function useEditorCover(id: string, isPresenting: boolean): readonly [isCovered: boolean, uncover: () => void] {
  const [isCovered, setCovered] = useState(() => tab.read(key) === id);
  if (isPresenting && !isCovered) setCovered(true);
  useEffect(() => (isCovered ? tab.write(key, id) : undefined), [id, isCovered]);
  const uncover = (): void => {
    tab.write(key, '');
    setCovered(false);
  };
  return [isCovered, uncover];
}

interface EditorCoverProps {
  readonly title: string;
  uncover(): void;
}

/** Stands in for the editor, with its notes and ticked answers. A clicker resumes the talk. */
export function EditorCover({ title, uncover }: EditorCoverProps): JSX.Element {
  const t = useWords();
  const { now, main } = useDesk();
  useKeys('screen', (event) => {
    const action = main.getState().where.dialog === null ? presenterActionOf(event, null) : null;
    if (action !== 'next' && action !== 'notes') return false;
    presenting.begin(now(), { withNotes: action === 'notes' });
    return true;
  });
  return (
    <main className="course-sheet" data-testid="lecture-cover">
      <p className="course-row">
        <PlaceLink to={{ screen: 'teach' }}>{t('course.back.teach')}</PlaceLink>
      </p>
      <h1>{title}</h1>
      <p>{t('presenter.covered')}</p>
      <p className="course-row">
        <Button kind="primary" onClick={() => presenting.begin(now())}>
          {t('presenter.resume')}
        </Button>
        <Button data-testid="lecture-uncover" onClick={uncover}>
          {t('presenter.uncover')}
        </Button>
      </p>
    </main>
  );
}
