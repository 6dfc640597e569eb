import type { JSX } from 'react';
import { useWords } from '../../../../../engine/i18n/use-words';
import { eraLooks, looks } from '../../../../../ui/views/inside/colours';
import { Chip, More, Panel, type Rect } from '../../../../../ui/views/inside/parts';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import { epochOf, shortZxid } from '../../../model/zxid';
import type { CatchUp, LearnerRow } from './catch-up';
import type { Slot } from './zxid-axis';

interface PartProps extends Rect {
  readonly data: CatchUp;
}

export function LeaderChip({ data, ...rect }: PartProps): JSX.Element {
  const t = useWords();
  const text = `${data.leader} ${data.isPaused ? t('inside-catch-up.status.paused') : 'LEADING'}`;
  return <Chip {...rect} text={text} look={data.isPaused ? looks.grey : eraLooks(data.epoch).solid} />;
}

export function CommittedLogPanel({ data, ...rect }: PartProps): JSX.Element {
  const t = useWords();
  return (
    <>
      <Panel {...rect} look={eraLooks(epochOf(data.max)).outline} />
      <Tappable {...rect} name="ZKDatabase.committedLog" sentence={t('inside-catch-up.about.window')} />
    </>
  );
}

/** A slot of the leader's log. It is dashed if the leader has applied no such write. */
export function LogSlot({ data, slot, ...rect }: PartProps & { readonly slot: Slot }): JSX.Element | null {
  const { zxid, count } = slot;
  if (slot.isFolded)
    return <More x={rect.x + rect.width / 2} y={rect.y + rect.height / 2} count={count} anchor="middle" size={13} />;
  if (count === 0)
    return <Chip {...rect} text={boundText(data, slot) && shortZxid(zxid)} look={looks.absent} isBold={false} />;
  const isCached = data.committedLog.includes(zxid);
  return (
    <Chip
      {...rect}
      text={shortZxid(zxid)}
      look={eraLooks(epochOf(zxid))[isCached ? 'mid' : 'soft']}
      isBold={isCached}
    />
  );
}

export const boundText = ({ min, max }: CatchUp, { zxid }: Slot): string =>
  [...(zxid === min ? ['min'] : []), ...(zxid === max ? ['max'] : [])].join('=');

export function ModeChip({ data, row: { mode }, ...rect }: PartProps & { readonly row: LearnerRow }): JSX.Element {
  const t = useWords();
  if (mode === null) return <Chip {...rect} text="?" look={looks.absent} isRound />;
  return (
    <>
      <Chip {...rect} text={mode} look={eraLooks(data.epoch).solid} isRound />
      <Tappable {...rect} name={`LearnerHandler.syncFollower: ${mode}`} sentence={t(`inside-catch-up.about.${mode}`)} />
    </>
  );
}
