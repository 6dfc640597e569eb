import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Znode, ZnodeDetail } from '../../../engine/kernel/znodes';

interface ZnodeDetailsProps {
  readonly znode: Znode;
  readonly detail: ZnodeDetail;
  close(): void;
}

/** A megabyte of data, or thousands of lines, would stop the page. */
const [longestData, mostLines] = [2000, 20];

/** The data of a znode, its Stat, and what the protocol adds. */
export function ZnodeDetails({ znode: { path, exists, data }, detail, close }: ZnodeDetailsProps): JSX.Element {
  const t = useWords();
  const quoted = JSON.stringify(data.slice(0, longestData)) + (data.length > longestData ? '…' : '');
  const lists = detail.lists.filter(({ lines }) => lines.length > 0);
  return (
    <section className="znodes-details" aria-label={path}>
      <button type="button" aria-label={t('znodes.close')} onClick={close}>
        ×
      </button>
      <strong>{path}</strong>
      <p>{data === '' ? t(exists ? 'znodes.noData' : 'znodes.absent') : quoted}</p>
      <dl>
        {detail.stat.map(({ name, value, exact }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd title={exact}>{value}</dd>
          </div>
        ))}
      </dl>
      {lists.map(({ title, lines }) => (
        <div key={title.id}>
          <strong>{t(title)}</strong>
          {lines.slice(0, mostLines).map((parts, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two lines can be equal, and they have no state
            <p key={i}>{parts.map((part) => t(part)).join(' · ')}</p>
          ))}
          {lines.length > mostLines && <p>{t('znodes.more', { count: lines.length - mostLines })}</p>}
        </div>
      ))}
    </section>
  );
}
