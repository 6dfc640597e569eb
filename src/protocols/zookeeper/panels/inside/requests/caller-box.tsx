import type { JSX } from 'react';
import type { Translate } from '../../../../../engine/i18n/translator';
import { useWords } from '../../../../../engine/i18n/use-words';
import { colours, looks } from '../../../../../ui/views/inside/colours';
import { Arrow, Label, Panel } from '../../../../../ui/views/inside/parts';
import { Queues } from '../../../../../ui/views/inside/queues';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import type { Caller } from './clients';
import { between, type Plan, rect } from './plan';

interface CallerProps {
  readonly caller: Caller | null;
  readonly lines: readonly string[];
  readonly plan: Plan;
  readonly isNarrow: boolean;
}

export const clientQueues = ['outgoing', 'pending'] as const;

/** Who asks, and what has become of it. */
export function callerLines(caller: Caller | null, server: string, isNarrow: boolean, t: Translate): readonly string[] {
  if (caller === null) return [t('inside-requests.noRequest')];
  const status = t(`inside-requests.caller.${caller.status}`, { server });
  return caller.type === 'direct'
    ? [t('inside-requests.asked', { server }), caller.text, status]
    : [t(isNarrow ? 'inside-requests.client' : 'inside-requests.sendThread', { name: caller.name }), status];
}

export function CallerBox({ caller, lines, plan, isNarrow }: CallerProps): JSX.Element {
  const { panel, outgoing } = plan.client;
  const hasQueues = caller?.type === 'process' && caller.status !== 'down';
  const pitch = isNarrow ? 17 : 20;
  const top = panel.y + (hasQueues && !isNarrow ? 15 : (panel.height - pitch * (lines.length - 1)) / 2);
  const width = hasQueues && isNarrow ? outgoing.x - panel.x : panel.width;
  const placed = lines.map((text, i) => ({ text, y: top + i * pitch, isBold: i === 0 && caller !== null }));
  return (
    <>
      <Panel {...panel} look={caller === null || caller.status === 'down' ? looks.absent : looks.grey} />
      {placed.map((line) => (
        <Label key={line.y} {...line} x={panel.x + width / 2} room={width - 6} anchor="middle" />
      ))}
      {hasQueues && <ClientQueues caller={caller} plan={plan} isNarrow={isNarrow} />}
    </>
  );
}

type QueuesProps = Pick<CallerProps, 'plan' | 'isNarrow'> & { readonly caller: Extract<Caller, { type: 'process' }> };

function ClientQueues({ caller, plan: { client, font }, isNarrow }: QueuesProps): JSX.Element {
  const t = useWords();
  const queues = clientQueues.map((name) => {
    const { x, y, width, height } = client[name];
    const area = isNarrow ? rect(x + 96, y, width - 98, height) : rect(x + 6, y + 25, width - 12, height - 28);
    const items = caller[name].map(({ xid, text }) => ({
      key: `${caller.name} ${xid}`,
      text,
      note: isNarrow ? '' : `xid ${xid}`,
      look: looks.outline,
      isRound: true,
    }));
    return { name, box: client[name], area, items };
  });
  return (
    <>
      {!isNarrow && <Arrow points={between(client.outgoing, client.pending)} />}
      {queues.map(({ name, box, area, items }) => (
        <g key={name}>
          <Panel {...box} radius={6} />
          <Label
            x={box.x + 6}
            y={box.y + font - 3}
            text={`${name}Queue`}
            isBold={!isNarrow}
            room={isNarrow ? 86 : undefined}
          />
          {items.length === 0 && (
            <Label
              x={area.x}
              y={area.y + 11}
              text={t(`inside-requests.empty.${name}`)}
              room={area.width}
              size={font - 1}
              colour={colours.dim}
            />
          )}
          <Tappable {...box} name={`ClientCnxn.${name}Queue`} sentence={t(`inside-requests.about.${name}`)} />
        </g>
      ))}
      <Queues queues={queues} size={font - 1} />
    </>
  );
}
