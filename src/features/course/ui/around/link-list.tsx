import { type JSX, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { type LinkGroup, useFollow } from '../use-course';

interface LinkListProps extends LinkGroup {
  /** It shows this many, until the user asks for the others. */
  readonly most?: number;
}

export function LinkList({ kind, links, most = 6 }: LinkListProps): JSX.Element {
  const t = useWords();
  const follow = useFollow();
  const [isWhole, setWhole] = useState(links.length <= most + 1);
  return (
    <ul className="course-links">
      {links.slice(0, isWhole ? undefined : most).map(({ id, title, remark }) => (
        <li key={id}>
          <button type="button" data-testid={`link-${kind}-${id}`} onClick={() => follow({ kind, id })}>
            {title} <small>{remark}</small>
          </button>
        </li>
      ))}
      {!isWhole && (
        <li>
          <button type="button" className="text-link" onClick={() => setWhole(true)}>
            <small>{t('course.more', { count: links.length - most })}</small>
          </button>
        </li>
      )}
    </ul>
  );
}
