import { ownValue } from '../../kernel/own-value';
import { packLecture } from '../../lecture/lecture-link';
import type { PageStore } from '../../page/contract';
import type { Route } from '../../page/route';
import { addressOf } from '../../page/routes';
import { embedLink, iframeText } from '../../sharing/embed-query';
import { linkOf } from '../../sharing/link';
import type { SharePorts } from '../../views/share/ports';
import { browserLectureStore } from '../lecture-storage';
import { savedPresent } from './present-runs';

/** This size fits on a slide or a course page. */
const size = { width: 960, height: 600 };

/** Creates links and embedding code for the current run. */
export const sharePorts = (page: PageStore, location: Pick<Location, 'origin' | 'pathname'>): SharePorts => ({
  linkTo: (place) => `${location.origin}${location.pathname}${addressOf(forOthers(place))}`,
  link: () => linkOf(savedPresent(page), `${location.origin}${location.pathname}`),
  iframe: (link, title, wishes) => iframeText(embedLink(link, wishes), title, size),
});

/** Only this browser has the lecture in the editor, so its link must contain it. */
function forOthers(place: Route): Route {
  if (place.screen !== 'edit') return place;
  const text = ownValue(browserLectureStore(window).getState().lectures, place.id)?.text;
  return text ? { screen: 'lecture', id: packLecture(text), stop: 0 } : { screen: 'teach' };
}
