import { type ComponentType, createContext, type JSX, use } from 'react';
import type { NotedPage } from '../../../state/page/talk/speaker-notes';

/** What draws a page of a PDF. The app provides it, because it belongs to the course. */
export const NotedPageView = createContext<ComponentType<NotedPage> | null>(null);

export function NotedSlide({ pdf, page }: NotedPage): JSX.Element {
  const View = use(NotedPageView);
  return <div className="notes-slide">{View && <View pdf={pdf} page={page} />}</div>;
}
