import { type JSX, type ReactNode, useEffect, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { presenting, usePresenting } from '../../../state/page/talk/presenting';
import type { Walk } from '../../../state/page/talk/walk';
import { Laser } from './laser';
import { useNotes } from './use-notes';
import { usePresenterKeys } from './use-presenter-keys';
import './presenter.css';

interface PresenterFrameProps {
  readonly walk: Walk;
  /** Buttons for speakers without a clicker. */
  bar(openNotes: () => void): ReactNode;
  /** What the audience sees. */
  readonly children: ReactNode;
}

/** The tools of a speaker: the clicker, the notes, the laser and the black screen. */
export function PresenterFrame({ walk, bar, children }: PresenterFrameProps): JSX.Element {
  const t = useWords();
  const isBlank = usePresenting((now) => now.isBlank);
  const isPointing = usePresenting((now) => now.isPointing);
  const notesAskedAt = usePresenting((now) => now.notesAskedAt);
  const frame = useRef<HTMLDivElement>(null);
  const openNotes = useNotes(walk);
  usePresenterKeys(walk, openNotes);
  useEffect(() => walk.end, [walk]);
  useEffect(() => {
    if (notesAskedAt !== null) openNotes();
  }, [notesAskedAt, openNotes]);
  useEffect(() => frame.current?.focus(), []);
  return (
    <div className={isPointing ? 'presenter is-pointing' : 'presenter'} data-testid="presenter">
      <div ref={frame} className="presenter-stage" tabIndex={-1} inert={isBlank}>
        {children}
      </div>
      {bar(openNotes)}
      <Laser />
      {/* Black in both themes, so that the screen gives no light. */}
      {isBlank ? (
        <button
          type="button"
          className="presenter-black"
          data-testid="presenter-black"
          aria-label={t('presenter.unblank')}
          onClick={() => presenting.setBlank(false)}
        />
      ) : null}
    </div>
  );
}
