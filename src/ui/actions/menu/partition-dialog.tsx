import { type FormEvent, type JSX, useEffect, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { useOpenDialog } from '../../../state/page/use-page';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { Button, Check } from '../../controls';
import { Dialog } from '../../controls/dialog';
import { hasScissors, offerScissors } from '../hands/offer-scissors';
import './partition-dialog.css';

/** The wish to split the network leads to the scissors. The Workbench gets a form, and so does a picture without a row of cards. */
export function PartitionDialog(): JSX.Element | null {
  const player = usePlayerStore();
  const openDialog = useOpenDialog();
  const [isByHand] = useState(() => !player.getState().isWorkbench && hasScissors(player));
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each wish
  useEffect(() => {
    if (!isByHand) return;
    openDialog(null);
    offerScissors(player);
  }, []);
  return isByHand ? null : <PartitionForm />;
}

/** Each process chooses a side. There is always one more side than those in use. */
function PartitionForm(): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const openDialog = useOpenDialog();
  const { processes } = usePlayer((state) => worldAtPlayhead(state).setup);
  const [sides, setSides] = useState((): readonly number[] =>
    processes.map((_, i) => (i < processes.length / 2 ? 0 : 1)),
  );
  const offered = Array.from({ length: Math.min(processes.length, Math.max(...sides) + 2) }, (_, side) => side);
  const groups = offered
    .map((side) => processes.filter((_, i) => sides[i] === side).map(({ name }) => name))
    .filter((group) => group.length > 0);
  const command = `partition ${groups.map((group) => group.join(' ')).join(' / ')}`;
  const split = (event: FormEvent): void => {
    event.preventDefault();
    openDialog(null);
    player.getState().command(command);
  };
  return (
    <Dialog id="partition" title={t('hands.form.title')}>
      <form className="partition" onSubmit={split}>
        {processes.map(({ id, name }, i) => (
          <fieldset key={id} className="field-row">
            <legend>{name}</legend>
            {offered.map((side) => (
              <Check
                key={side}
                type="radio"
                name={name}
                checked={sides[i] === side}
                onChange={() => setSides(sides.with(i, side))}
              >
                {t('hands.form.side', { side: side + 1 })}
              </Check>
            ))}
          </fieldset>
        ))}
        <p role="status">{groups.length > 1 ? <code>{command}</code> : t('hands.form.missing')}</p>
        <Button type="submit" kind="primary" disabled={groups.length < 2}>
          {t('hands.form.split')}
        </Button>
      </form>
    </Dialog>
  );
}
