import type { StopName } from '../course/lesson';
import type { CoursePlace, ReviseFilter } from './contract';

export const reviseFilters: readonly ReviseFilter[] = ['frequent', 'missed', 'all'];

/** The end of the link to a place, with its `#`. Stops count from 1 there. */
export function fragmentOf(place: CoursePlace): string {
  switch (place.view) {
    case 'contents':
      return '#course';
    case 'join':
      return place.room === '' ? '#join' : `#join=${encodeURIComponent(place.room)}`;
    case 'misses':
      return `#misses=${encodeURIComponent(place.code)}`;
    case 'class':
    case 'runs':
    case 'systems':
    case 'teach':
      return `#${place.view}`;
    case 'lesson':
    case 'edit':
    case 'lecture':
      return `#${place.view}=${encodeURIComponent(place.id)}${stopPart(place.stop)}`;
    case 'revise':
      return `#revise=${place.filter}${place.lesson === null ? '' : `&lesson=${encodeURIComponent(place.lesson)}`}`;
    case 'question':
    case 'background':
      return `#${place.view}=${encodeURIComponent(place.id)}`;
  }
}

function stopPart(stop: StopName): string {
  if (typeof stop === 'string') return `&stop=${encodeURIComponent(stop)}`;
  return stop > 0 ? `&stop=${stop + 1}` : '';
}

/** Null if the fragment is not about the course. The place might not exist: a lecture's stop that is no number from 1 on becomes -1. */
export function placeInFragment(fragment: string): CoursePlace | null {
  const words = new URLSearchParams(fragment.slice(1));
  const [[key, id] = ['', '']] = words;
  switch (key) {
    case 'class':
      return id === '' ? { view: key } : { view: key, secret: id };
    case 'join':
      return { view: key, room: id };
    case 'misses':
      return { view: key, code: id };
    case 'course':
      return { view: 'contents' };
    case 'runs':
    case 'systems':
    case 'teach':
      return { view: key };
    case 'lesson':
    case 'edit':
    case 'lecture': {
      const stop = words.get('stop') ?? '1';
      if (/^\d{1,9}$/.test(stop)) return { view: key, id, stop: Number(stop) - 1 };
      return key === 'lesson' ? { view: key, id, stop } : { view: key, id, stop: -1 };
    }
    case 'revise':
      return { view: key, filter: reviseFilters.find((each) => each === id) ?? 'all', lesson: words.get('lesson') };
    case 'question':
    case 'background':
      return { view: key, id };
    default:
      return null;
  }
}
