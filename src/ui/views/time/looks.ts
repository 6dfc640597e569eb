import { isDown, isToken, type Place } from '../../../engine/contract/story';
import { eraColour, eraName, paintOf } from '../../stage/era-colour';

/** How a lane looks. The fill is null for a process that is down. */
export interface Look {
  readonly fill: string | null;
  /** Null for a process that runs without an epoch, and for a dark fill. */
  readonly outline: Outline | null;
  /** It has the colour of a text, which in the dark theme is light. */
  readonly isDark: boolean;
  readonly isPaused: boolean;
  readonly isLocked: boolean;
}

/** The pale fills differ only in hue. So an epoch has a whole outline, and the time without a leader a dashed one. */
export interface Outline {
  readonly colour: string;
  readonly isDashed: boolean;
}

export function lookOf(place: Place): Look {
  return {
    fill: isDown(place) ? null : fillOf(place),
    outline: isDown(place) ? null : outlineOf(place),
    isDark: isDark(place),
    isPaused: place.life === 'paused',
    isLocked: !isDown(place) && place.role === 'locked',
  };
}

/** Whether its lane has the strong colour of its epoch. */
export const isSolid = ({ role }: Pick<Place, 'role'>): boolean => role === 'leads' || role === 'proposes';

const isDark = (place: Place): boolean => isSolid(place) || place.role === 'locked';

function outlineOf(place: Place): Outline | null {
  const era = paintOf(place);
  const isBare = eraName(era) === 'none' && place.life !== 'paused';
  if (isBare || isDark(place)) return null;
  return { colour: eraColour(era, '-line'), isDashed: era === 'vacant' };
}

function fillOf(place: Place): string {
  const { role, stance, life } = place;
  const era = paintOf(place);
  if (role === 'locked') return 'var(--ink)';
  if ((role === 'stale' || life === 'unknown') && typeof era === 'number') return `url(#stale-time-${eraName(era)})`;
  if (life === 'unknown') return 'none';
  if (isSolid(place)) return eraColour(era);
  const hasOwnVote = stance.some((part) => isToken(part) && part.form === 'vote' && !part.final);
  return eraColour(era, role === 'looking' && hasOwnVote ? '-soft' : '-mid');
}
