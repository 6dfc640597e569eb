import { useEffect, useMemo } from 'react';
import { instant } from '../../../engine/kernel/ids';
import type { Stretch } from '../../../engine/lessons/staging';
import { beforeFirst } from '../../../engine/runs/timeline';
import { prefersCalm } from '../../../state/page/prefers-calm';
import { remembering } from '../../../state/player/acts/history';
import { withTrace } from '../../../state/player/branches/branches';
import type { PlayerState, PlayerStore } from '../../../state/player/contract';
import { hasEnded } from '../../../state/player/playback/transport';
import { useLoaded } from '../../../ui/late/use-loaded';
import { preparedIn } from '../../course/ui/present/shown-run';
import type { Moment } from '../model/messages';

const loadReader = () => import('./improvisation');

/** The name of the lecturer's acts in the history of a phone. */
const byLecturer = 'lecturer';

export const hasStudentActed = ({ undoable }: PlayerState): boolean => undoable.some(({ what }) => what !== byLecturer);

/** Keeps the player of a phone at the moment of the projector, until the student acts. */
export function useProjected(player: PlayerStore, stretch: Stretch, moment: Moment | undefined): void {
  const { improvisation = null, at, pace = 0 } = moment ?? {};
  const reader = useLoaded(improvisation === null ? null : loadReader, at).data;
  const trace = useMemo(
    () => (improvisation === null ? null : (reader?.readImprovisation(improvisation, stretch) ?? null)),
    [reader, improvisation, stretch],
  );
  const isKnown = improvisation === null || trace !== null;
  useEffect(() => {
    const [prepared, now] = [preparedIn(player), player.getState];
    if (at === undefined || !isKnown || hasStudentActed(now())) return;
    now().pause();
    player.setState(prepared);
    if (trace !== null) {
      const branches = withTrace(now().branches, now().branch, trace);
      player.setState({ ...remembering(now(), byLecturer), branches, step: beforeFirst });
    }
    now().seek(instant(at));
    if (pace === 0 || prefersCalm() || hasEnded(now())) return;
    player.setState({ haste: pace });
    now().play();
  }, [player, trace, isKnown, at, pace]);
}
