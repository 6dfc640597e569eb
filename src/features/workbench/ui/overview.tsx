import { type JSX, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { instant } from '../../../engine/kernel/ids';
import { instantAt, lengthOf, secondAt } from '../../../engine/story/reading';
import { usePlayerStore } from '../../../state/player/use-player';
import { stripOf } from '../../../ui/story/time/strip';
import { StripPicture } from '../../../ui/story/time/strip-picture';
import { useScrub } from '../../../ui/story/time/use-scrub';
import { useToldRun } from '../../../ui/story/use-story';
import type { Span } from './even-scale';

interface OverviewProps {
  readonly span: Span;
  readonly zoom: (factor: number) => void;
}

/** The whole run, with a frame around the part below. A click goes there. */
export function Overview({ span, zoom }: OverviewProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const { telling, reading } = useToldRun();
  const strip = useMemo(() => stripOf(telling, reading), [telling, reading]);
  const length = Math.max(lengthOf(reading), 1);
  const [from, to] = span.map((when) => secondAt(reading, when) / length) as [number, number];
  const scrub = useScrub((share) => player.getState().stopAt(instant(Math.round(instantAt(reading, share * length)))));
  return (
    <div className="near-overview">
      {/* The slider of the time line does the same with keys. */}
      <div className="near-run" {...scrub}>
        <StripPicture strip={strip} />
        <span
          className="near-frame"
          style={{ left: `${from * 100}%`, width: `${Math.max(0.5, (to - from) * 100)}%` }}
        />
      </div>
      <button type="button" aria-label={t('workbench.wider')} title={t('workbench.wider')} onClick={() => zoom(2)}>
        −
      </button>
      <button type="button" aria-label={t('workbench.nearer')} title={t('workbench.nearer')} onClick={() => zoom(0.5)}>
        +
      </button>
    </div>
  );
}
