import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { contextOf } from '../explain/ensemble';
import { type DiskFile, diskFiles } from '../model/data/log-files';
import { shortZxid } from '../model/zxid';
import { type DiskColumn, diskColumns, diskRows } from './disk-rows';
import type { ZooKeeperPanelProps } from './zookeeper-panel';

/** Shows what a crash would destroy: memory, writes in progress and disk, side by side. */
export function DiskPanel({ process }: ZooKeeperPanelProps): JSX.Element {
  const t = useWords();
  const { disk } = process;
  const columns = diskColumns(disk, contextOf(process));
  return (
    <>
      <p className="panel-note">{t(`zookeeper.panel.disk.${diskState(columns)}`)}</p>
      {disk.slowness === 1 ? null : (
        <p className="panel-note">{t('zookeeper.panel.disk.slow', { factor: disk.slowness })}</p>
      )}
      <DiskTable columns={columns} />
      <h3>{t('zookeeper.panel.disk.files')}</h3>
      <ul>
        {diskFiles(disk.stable).map((file) => (
          <FileItem key={file.name} file={file} />
        ))}
      </ul>
    </>
  );
}

/** The sentence that compares memory and disk. */
function diskState(columns: readonly DiskColumn[]): 'down' | 'writing' | 'equal' | 'ahead' {
  const places = columns.map(({ place }) => place);
  if (!places.includes('memory')) return 'down';
  if (places.includes('writing')) return 'writing';
  const differs = diskRows(columns).some(({ cells }) => cells.some((cell) => cell.differs));
  return differs ? 'ahead' : 'equal';
}

function DiskTable({ columns }: { readonly columns: readonly DiskColumn[] }): JSX.Element {
  const t = useWords();
  return (
    <table>
      <thead>
        <tr>
          <td />
          {columns.map(({ place }) => (
            <th key={place} scope="col">
              {t(`zookeeper.panel.disk.place.${place}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {diskRows(columns).map(({ key, cells }) => (
          <tr key={key}>
            <th scope="row" title={t(`zookeeper.panel.disk.${key}.long`)}>
              {t(`zookeeper.panel.disk.${key}`)}
            </th>
            {cells.map(({ place, text, long, differs }) => (
              <td key={place} className={differs ? 'is-changed' : undefined} title={long ?? undefined}>
                {text}
                {differs ? <span className="visually-hidden"> {t('zookeeper.panel.disk.differs')}</span> : null}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function FileItem({ file: { name, kind, from, to, count } }: { readonly file: DiskFile }): JSX.Element {
  const t = useWords();
  const values = { from: from === null ? '–' : shortZxid(from), to: to === null ? '–' : shortZxid(to), count };
  const amount = count === 0 ? 'empty' : count === 1 ? 'one' : 'many';
  return (
    <li>
      {name}: {t(`zookeeper.panel.disk.${kind}.${amount}`, values)}
    </li>
  );
}
