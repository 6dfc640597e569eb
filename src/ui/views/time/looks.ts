import { isDown, isToken, type Place } from '../../../engine/contract/story';
import { eraColour, eraName, paintOf } from '../../stage/era-colour';

/** How a lane looks. The fill is null for a process that is down. */
export interface Look {
  readonly fill: string | null;
  readonly isPaused: boolean;
  readonly isLocked: boolean;
}

export function lookOf(place: Place): Look {
  return {
    fill: isDown(place) ? null : fillOf(place),
    isPaused: place.life === 'paused',
    isLocked: !isDown(place) && place.role === 'locked',
  };
}

function fillOf(place: Place): string {
  const { role, stance, life } = place;
  const era = paintOf(place);
  if (role === 'locked') return 'var(--ink)';
  if ((role === 'stale' || life === 'unknown') && typeof era === 'number') return `url(#stale-time-${eraName(era)})`;
  if (life === 'unknown') return 'none';
  if (role === 'leads' || role === 'proposes') return eraColour(era);
  const hasOwnVote = stance.some((part) => isToken(part) && part.form === 'vote' && !part.final);
  return eraColour(era, role === 'looking' && hasOwnVote ? '-soft' : '-mid');
}
