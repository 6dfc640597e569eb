import type { JSX } from 'react';
import type { Face, Place, Story } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import type { Instant } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { nameIn } from '../../engine/kernel/world';
import type { AnyTrace } from '../../engine/runs/any-trace';
import { facesIn } from '../../engine/story/faces-in';
import type { Lane } from '../../engine/story/telling';
import { alignedLogs } from './aligned-logs';
import { voteBefore } from './before';
import { Card } from './card';
import type { CardsProps } from './cards';
import { CauseOutline } from './cause-outline';
import { causeOn, type PlacedCause } from './place-cause';
import { useRings } from './ring';
import { unwiredFace } from './unwired-face';
import type { Pointed } from './use-pointed';
import type { Wire } from './wires-in';

interface StillProps extends Pick<CardsProps, 'world' | 'row' | 'places' | 'sizes'> {
  readonly markedDisk?: number | undefined;
  readonly cause?: PlacedCause | null;
  readonly wires?: readonly Wire[];
  readonly pointed?: readonly Pointed[] | null;
  readonly trace: AnyTrace;
  readonly story: Story<ProtocolTypes>;
  readonly now: Instant;
  /** They tell which vote a process had before. */
  readonly lanes: readonly Lane[];
}

/** All processes at one instant, without anything to click. */
export function StillCards({ story, lanes, cause, pointed, wires = [], ...props }: StillProps): JSX.Element {
  const words = useWords();
  const { world, row, places, sizes, now } = props;
  const faces = facesIn(world, story, props.trace);
  const rings = useRings(world, story);
  const logs = alignedLogs(
    row.boxes.map((box, i) => ({ box, row, sizes, words, place: places[i] as Place, pointed: pointed?.[i] ?? null })),
  );
  return (
    <>
      {row.boxes.map((box, i) => {
        const place = places[i] as Place;
        const before = voteBefore(lanes[i], place, now);
        return (
          <Card
            key={box.id}
            {...{ box, row, sizes, place, before, words, now }}
            log={logs?.[i] ?? null}
            pointed={pointed?.[i] ?? null}
            face={unwiredFace(faces[i] as Face, i, wires)}
            ring={rings[i] ?? null}
            markedDisk={props.markedDisk}
            diskSlowness={world.processes[i]?.disk.slowness}
            cause={causeOn(box, cause)}
            name={nameIn(world, box.id)}
          />
        );
      })}
      {cause && <CauseOutline cause={cause} />}
    </>
  );
}
