import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { nameIn, type World } from '../../../../engine/kernel/world';
import type { PictureProps } from '../../../../ui/stage/scenery';
import { say } from '../../explain/story/say';
import { clientOf } from '../../model/servers-only';
import type { Service } from '../../model/state';

/** An arrow from a consumer to the provider that it has called last. ZooKeeper does not carry that call, so no message shows it. */
export function DirectCalls({ row, sizes, ...props }: Pick<PictureProps, 'world' | 'row' | 'sizes'>): JSX.Element {
  const world = props.world as World<Service>;
  const t = useWords();
  const head = sizes.kept * 0.7;
  const [foot, peak] = [row.top - head, row.top - (row.form === 'stacked' ? 2 : 4) * head];
  return (
    <>
      {row.boxes.map((from, i) => {
        const shows = clientOf(world.processes[i])?.program?.shows;
        const to = row.boxes.find(({ id }) => shows?.key === 'calls' && nameIn(world, id) === shows.value);
        if (to === undefined || to === from) return null;
        const [start, end] = [from.x + from.width / 2, to.x + to.width / 2];
        const middle = (start + end) / 2;
        const arc = `M${start} ${row.top}Q${start} ${peak} ${middle} ${peak}Q${end} ${peak} ${end} ${foot}`;
        return (
          <g key={from.id} className="service-call">
            <path className="service-arc" d={arc} />
            <path d={`M${end} ${row.top}l${-head / 2} ${-head}h${head}z`} />
            <text x={middle} y={peak - head / 2} fontSize={sizes.kept} textAnchor="middle">
              {t(say('stage.directCall'))}
            </text>
          </g>
        );
      })}
    </>
  );
}
