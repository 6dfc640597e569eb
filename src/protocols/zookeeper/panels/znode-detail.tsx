import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { type DataNode, type Stat, statOf } from '../model/data/data-tree';
import { ZxidText } from './zxid-text';

const zxidFields = ['czxid', 'mzxid', 'pzxid'] as const satisfies readonly (keyof Stat)[];
const timeFields = ['ctime', 'mtime'] as const satisfies readonly (keyof Stat)[];
const countFields = [
  'version',
  'cversion',
  'aversion',
  'dataLength',
  'numChildren',
] as const satisfies readonly (keyof Stat)[];

/** A megabyte of text would stop the page. */
const longestData = 2000;

/** The data of a znode and its Stat. */
export function ZnodeDetail({ path, node }: { readonly path: string; readonly node: DataNode }): JSX.Element {
  const t = useWords();
  const stat = statOf(node);
  return (
    <section aria-label={path}>
      <h3>{path}</h3>
      <p>
        {node.data
          ? JSON.stringify(node.data.slice(0, longestData)) + (node.data.length > longestData ? '…' : '')
          : t('zookeeper.panel.znodes.noData')}
      </p>
      <dl className="fact-list">
        {zxidFields.map((field) => (
          <div key={field}>
            <dt>{field}</dt>
            <dd>
              <ZxidText zxid={stat[field]} />
            </dd>
          </div>
        ))}
        {timeFields.map((field) => (
          <div key={field}>
            <dt>{field}</dt>
            <dd>{t('zookeeper.panel.znodes.time', { time: stat[field] })}</dd>
          </div>
        ))}
        {countFields.map((field) => (
          <div key={field}>
            <dt>{field}</dt>
            <dd>{stat[field]}</dd>
          </div>
        ))}
        <div>
          <dt>ephemeralOwner</dt>
          <dd>{stat.ephemeralOwner === 0 ? t('zookeeper.panel.znodes.noOwner') : stat.ephemeralOwner}</dd>
        </div>
      </dl>
    </section>
  );
}
