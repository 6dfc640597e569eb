import type { JSX } from 'react';
import type { Translate } from '../../../../../engine/i18n/translator';
import { useWords } from '../../../../../engine/i18n/use-words';
import { textWidth } from '../../../../../engine/text/text-width';
import { colours, eraLooks, looks } from '../../../../../ui/views/inside/colours';
import { Arrow, Chip, Label, Lines, Panel, type Rect, Ring } from '../../../../../ui/views/inside/parts';
import type { Queue } from '../../../../../ui/views/inside/queues';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import { between, type Plan, rect } from './plan';
import { chains, type Processor, type Processors, type Stage, type Stay } from './processors';
import type { ShownServer } from './requests';

interface ServerProps {
  readonly server: ShownServer | null;
  /** Where it stands while it has no processors. */
  readonly slot: 'leader' | 'follower';
  readonly plan: Plan;
}

/** A server with its processors, but without the requests in them. */
export function ServerChains({ server, slot, plan }: ServerProps): JSX.Element {
  const t = useWords();
  const { panel, title, boxes, into } = plan.servers[server?.processors?.mode ?? slot];
  const text = titleOf(server, slot, t);
  if (!server?.processors)
    return (
      <>
        <Panel {...panel} look={looks.absent} />
        <Lines
          x={panel.x + panel.width / 2}
          y={panel.y + 48}
          text={text}
          room={panel.width - 16}
          most={5}
          anchor="middle"
          colour={colours.dim}
        />
      </>
    );
  const { processors, status } = server;
  const era = eraLooks(server.epoch);
  return (
    <>
      <Panel {...panel} look={status === 'paused' ? looks.grey : era.soft} />
      <Chip {...title} text={text} size={plan.font - 1} look={slot === 'leader' ? era.solid : { fill: 'none' }} />
      {processors.stages.map((stage) => {
        const { processor } = stage;
        const box = boxes[processor];
        const [previous] = chains[processors.mode].flatMap((chain) => chain[chain.indexOf(processor) - 1] ?? []);
        const from = previous && boxes[previous];
        const points = into[processor] ?? (from && box && between(from, box));
        return (
          <g key={processor}>
            {points && <Arrow points={points} />}
            {box && <ProcessorBox stage={stage} box={box} font={plan.font} hint={hintOf(stage, processors, t)} />}
          </g>
        );
      })}
    </>
  );
}

export function titleOf(server: ShownServer | null, slot: ServerProps['slot'], t: Translate): string {
  if (server === null) return t('inside-requests.noLeader');
  const { name, status, processors } = server;
  return t(`inside-requests.server.${status === 'up' ? (processors?.mode ?? `not-${slot}`) : status}`, { name });
}

function hintOf({ processor, stays }: Stage, { mode, finished }: Processors, t: Translate): string {
  const [request] = finished;
  if (stays.length > 0 || ['ToBeApplied', 'Ack', 'SendAck'].includes(processor)) return '';
  if (processor === 'Commit') return request === undefined ? '' : t('inside-requests.passed', { request });
  // Only reads come that far.
  if (mode === 'read-only' && processor !== 'ReadOnly') return '';
  return t(`inside-requests.hint.${processor}`);
}

interface BoxProps {
  readonly stage: Stage;
  readonly box: Rect;
  readonly font: number;
  readonly hint: string;
}

function ProcessorBox({ stage: { processor, hasWorked }, box, font, hint }: BoxProps): JSX.Element {
  const t = useWords();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const area = queueArea(processor, box, font);
  const dim = { text: hint, size: font - 1, colour: colours.dim };
  const hasHint = hint !== '' && (area === null ? box.height > 40 : area.width > 150);
  return (
    <>
      <Panel {...box} radius={6} />
      {hasWorked && <Ring {...box} radius={6} />}
      {area === null ? (
        <>
          <Label x={x} y={hasHint ? y - 9 : y} text={processor} anchor="middle" isBold />
          {hasHint && <Label {...dim} x={x} y={y + 10} room={box.width - 6} anchor="middle" />}
        </>
      ) : (
        <>
          <Label x={box.x + 7} y={area.y > box.y ? box.y + 11 : y} text={processor} isBold />
          {hasHint && <Label {...dim} x={area.x + 4} y={area.y + area.height / 2} room={area.width - 4} />}
        </>
      )}
      <Tappable
        {...box}
        name={processor === 'Commit' ? 'CommitProcessor' : `${processor}RequestProcessor`}
        sentence={t(`inside-requests.about.${processor}`)}
      />
    </>
  );
}

/** The room for requests: beside the name in a flat box, and below it in a tall one. Null where no request ever waits. */
function queueArea(processor: Processor, { x, y, width, height }: Rect, font: number): Rect | null {
  if (processor !== 'Sync' && processor !== 'Commit') return null;
  if (width < 3 * height) return rect(x + 4, y + 20, width - 8, height - 22);
  const name = textWidth(processor, font, true) + 11;
  return rect(x + name, y, width - name - font / 3, height);
}

/** The requests that wait in the processors of a server. */
export function staysOf(
  { processors, epoch }: ShownServer,
  plan: Plan,
  reasonOf: (stay: Stay) => string,
): readonly Queue[] {
  if (processors === null) return [];
  const era = eraLooks(epoch);
  return processors.stages.flatMap(({ processor, stays }) => {
    const box = plan.servers[processors.mode].boxes[processor];
    const area = box && queueArea(processor, box, plan.font);
    const items = stays.map((stay) => ({
      key: stay.key,
      text: stay.text,
      note: reasonOf(stay),
      short: { text: stay.zxid ?? stay.text },
      look: stay.zxid === null ? looks.outline : stay.reason === 'disk' ? era.dashed : era.outline,
      isRound: stay.zxid === null,
    }));
    return area ? [{ area, items, leavesRight: area.y === box.y }] : [];
  });
}
