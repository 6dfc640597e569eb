import type { JSX } from 'react';
import type { Translate } from '../../../../../engine/i18n/translator';
import { useWords } from '../../../../../engine/i18n/use-words';
import { colours, eraLooks, looks } from '../../../../../ui/views/inside/colours';
import { Arrow, Chip, Label, Ring } from '../../../../../ui/views/inside/parts';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import type { Plan } from './plan';
import type { Acks } from './requests';

const mostSlots = 4;

export function acksText({ zxid, from, need, isCommitted }: Acks, t: Translate): string {
  const kind = zxid === null ? 'none' : isCommitted ? 'committed' : need === null ? 'has' : 'needs';
  return t(`inside-requests.acks.${kind}`, { zxid: zxid ?? '', count: from.length, need: need ?? 0 });
}

/** A slot for each ACK that the leader needs. More than a few become one count. */
export function AckSlots({
  acks,
  epoch,
  plan,
}: {
  readonly acks: Acks;
  readonly epoch: number;
  readonly plan: Plan;
}): JSX.Element {
  const t = useWords();
  const { from, need, isCommitted } = acks;
  const { slots, text, lines } = plan.acks;
  const count = Math.max(1, from.length, isCommitted ? 0 : (need ?? 0));
  const total = need === null ? `${from.length} ACK` : `${from.length}/${need} ACK`;
  const names = count > mostSlots ? [total] : Array.from({ length: count }, (_, i) => from[i] ?? '');
  const pitch = (slots.width + 3) / names.length;
  const placed = names.map((name, i) => ({ name, x: slots.x + i * pitch }));
  const filled = eraLooks(epoch)[count > mostSlots && !isCommitted ? 'outline' : 'solid'];
  return (
    <>
      {lines.map((points) => (
        <Arrow key={String(points)} points={points} />
      ))}
      {placed.map(({ name, x }) => (
        <Chip
          key={x}
          {...slots}
          x={x}
          width={pitch - 3}
          text={name}
          size={plan.font - 1}
          look={name === '' ? { ...looks.absent, ...looks.paper } : filled}
        />
      ))}
      {acks.isNew && (
        <Ring x={slots.x - 2} y={slots.y - 2} width={slots.width + 4} height={slots.height + 4} radius={6} />
      )}
      {text && (
        <Label
          x={text.x}
          y={text.y + text.height / 2}
          text={acksText(acks, t)}
          room={text.width}
          colour={colours.dim}
        />
      )}
      <Tappable {...slots} name="Leader.outstandingProposals" sentence={t('inside-requests.about.acks')} />
    </>
  );
}
