import { type JSX, useMemo, useState } from 'react';
import { impossibleStart } from '../engine/contract/answers';
import { useWords } from '../engine/i18n/use-words';
import { currentTrace } from '../engine/runs/selectors';
import { usePage } from '../state/page/use-page';
import { usePlayer } from '../state/player/use-player';
import { Button, Notice } from '../ui/controls';
import { useLoaded } from '../ui/late/use-loaded';
import './offline/update-bar.css';

/** Warns that the run began with disks that no real cluster can have. */
export function ImpossibleBar(): JSX.Element {
  const t = useWords();
  const isInPlay = usePage(({ where }) => where.route.screen === 'play');
  const typed = usePlayer(({ entry, scenario }) =>
    'disks' in scenario.parts.fields && !scenario.parts.fields.code ? entry : null,
  );
  const entry = isInPlay ? typed : null;
  const setup = usePlayer((state) => currentTrace(state).setup);
  const { data: answers } = useLoaded(entry?.answers ?? null);
  const found = useMemo(
    () => entry && (answers || !entry.answers) && impossibleStart(entry, answers, setup)[0],
    [entry, answers, setup],
  );
  const [closed, close] = useState<object | null>(null);
  return (
    <div aria-live="polite">
      {found && closed !== setup && (
        <Notice className="update-bar" data-testid="impossible-start">
          <p>
            <strong>{t('logs.impossibleStart')}</strong> {t(found.reason)}
          </p>
          <Button onClick={() => close(setup)}>{t('app.close')}</Button>
        </Notice>
      )}
    </div>
  );
}
