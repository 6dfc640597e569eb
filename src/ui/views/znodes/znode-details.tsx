import type { JSX } from 'react';
import type { ZnodeTree } from '../../../engine/contract/znodes';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProcessId } from '../../../engine/kernel/ids';
import { Button, Tabs } from '../../controls';

interface ZnodeDetailsProps {
  readonly tree: ZnodeTree;
  readonly path: string;
  /** If this is no server, it shows the copy of the reference. */
  readonly process: ProcessId | null;
  /** In pixels. */
  readonly textSize: number;
  choose(server: ProcessId): void;
  close(): void;
}

/** A megabyte of data, or thousands of lines, would stop the page. */
const [longestData, mostLines] = [2000, 20];

/** The data of a znode on one server, its Stat, and what the protocol adds. */
export function ZnodeDetails({ tree, path, process, textSize, choose, close }: ZnodeDetailsProps): JSX.Element {
  const t = useWords();
  const { copies, reference } = tree.znodeAt(path);
  const { server, data } = copies.find((copy) => copy.server.id === process) ?? reference;
  const detail = tree.detailOf(path, server.id);
  const quoted = data && JSON.stringify(data.slice(0, longestData)) + (data.length > longestData ? '…' : '');
  const lists = detail.lists.filter(({ lines }) => lines.length > 0);
  return (
    <section className="znodes-details" aria-label={path} style={{ fontSize: textSize }}>
      <div className="znodes-details-head">
        <strong>{path}</strong>
        <Tabs
          label={t('znodes.servers')}
          value={server.id}
          values={tree.servers.map(({ id }) => id)}
          say={(id) => tree.servers.find((each) => each.id === id)?.name}
          choose={choose}
        />
        <Button kind="quiet" aria-label={t('znodes.close')} onClick={close}>
          ×
        </Button>
      </div>
      {server.isDown && <p>{t('znodes.down')}</p>}
      <p>{quoted || t(data === null ? 'znodes.absent' : 'znodes.noData')}</p>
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
