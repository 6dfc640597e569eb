import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { setCrashPanelOpen } from '../../../state/page/crash-panel';
import { mainButton } from '../../../state/page/suggestion';
import type { ButtonId } from '../../../state/player/acts/buttons';
import { usePlayer } from '../../../state/player/use-player';
import { Button } from '../../controls/button';
import { Chevron } from '../../controls/chevron';
import { useLayout } from '../../layout/use-layout';
import { useMouseActivity } from '../use-mouse-activity';
import { ActButton } from './act-button';

/**
 * Split, and Kill with When. Restore all appears before them while something is broken. Write stands among them, unless the client holds it.
 * Read needs a client for its answer.
 */
export function ActButtons(): JSX.Element {
  const t = useWords();
  const { parts, client } = useLayout();
  const main = usePlayer(mainButton);
  const hasPoints = usePlayer(({ entry }) => entry.crashPoints !== undefined);
  const isOpen = parts.crashPoints !== undefined;
  useMouseActivity();
  const button = (id: ButtonId): JSX.Element => <ActButton id={id} isMain={id === main} />;
  return (
    <div className="act-buttons" data-testid="act-buttons">
      {!client?.write && button('write')}
      {client?.write === 0 && button('read')}
      {button('restore')}
      {button('split')}
      <div className="act-kill">
        {button('kill')}
        {hasPoints && (
          <Button
            className="act-when"
            aria-label={t('story.button.when.name')}
            aria-expanded={isOpen}
            data-testid="when"
            onClick={() => setCrashPanelOpen(!isOpen)}
          >
            {t('story.button.when')}
            <Chevron />
          </Button>
        )}
      </div>
    </div>
  );
}
