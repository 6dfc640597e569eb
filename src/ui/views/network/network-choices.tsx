import type { JSX, ReactNode } from 'react';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Network } from '../../../engine/contract/time-settings';
import { hasOutages } from '../../../engine/experiments/has-outages';
import { useWords } from '../../../engine/i18n/use-words';
import { losses, presetNetwork, presetOf, presets } from '../../../engine/runs/network';
import { writeShare } from '../../../engine/text/share';
import { Button } from '../../controls';
import { Check } from '../../controls/field';
import { KillOften } from './kill-often';

interface NetworkChoicesProps {
  readonly entry: ProtocolEntry;
  readonly network: Network;
  readonly isEditable: boolean;
  /** They stand above the sliders, which need every row. */
  readonly isCramped: boolean;
  start(network: Network): void;
}

/** The presets, the loss, the switch of the disk, and the way to the experiment. */
export function NetworkChoices({ entry, network, isEditable, isCramped, start }: NetworkChoicesProps): JSX.Element {
  const t = useWords();
  const chosen = presetOf(entry, network);
  const choice = (id: string, label: string, isChosen: boolean, next: () => Network): JSX.Element => (
    <Button key={id} aria-pressed={isChosen} disabled={!isEditable} data-testid={id} onClick={() => start(next())}>
      {label}
    </Button>
  );
  return (
    <div className="network-choices">
      <Group label={t('network.presets')} className="network-presets">
        {presets.map((preset) =>
          choice(`preset-${preset}`, t(`network.preset.${preset}`), preset === chosen, () => ({
            ...presetNetwork(entry, preset),
            loss: network.loss,
          })),
        )}
      </Group>
      <Group label={t('network.loss')} className="network-losses">
        {[...new Set([...losses, network.loss])]
          .sort((a, b) => a - b)
          .map((loss) =>
            choice(
              `loss-${100 * loss}`,
              loss === 0 ? t('network.loss.none') : writeShare(loss),
              loss === network.loss,
              () => ({ ...network, loss }),
            ),
          )}
      </Group>
      {entry.sizing?.times.diskSwitch && (
        <Check
          checked={network.heartbeatsWait}
          disabled={!isEditable}
          data-testid="heartbeats-wait"
          onChange={({ target }) => start({ ...network, heartbeatsWait: target.checked })}
        >
          {t('network.heartbeatsWait')}
        </Check>
      )}
      {isEditable && hasOutages(entry) && <KillOften isShort={isCramped} />}
    </div>
  );
}

interface GroupProps {
  readonly label: string;
  readonly className: string;
  readonly children: ReactNode;
}

const Group = ({ label, className, children }: GroupProps): JSX.Element => (
  <fieldset className={className} aria-label={label}>
    <span aria-hidden="true">{label}</span>
    <div>{children}</div>
  </fieldset>
);
