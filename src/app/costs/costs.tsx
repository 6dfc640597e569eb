import { type JSX, useEffect, useState } from 'react';
import { useWords } from '../../i18n/use-words';
import type { CountedWrite, Measured } from '../../player/counted-write';
import { covering } from '../../player/noted';
import { showAlone } from '../../player/show-alone';
import { usePlayerStore } from '../../player/use-player';
import { Cover } from '../../views/modal/cover';
import { isStartByHand } from '../../views/open-and-play';
import { useMeasures } from '../../views/story/measures';
import { countIn, type Size, sizes, useCounts } from './use-counts';
import './costs.css';

export const costsId = 'overview-costs';

/** What one write costs in each protocol. Each figure is counted in a run, and a click opens that run. */
export function Costs({ measured }: { readonly measured: readonly Measured[] }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const isPhone = useMeasures(false).kind === 'phone';
  const [chosen, choose] = useState<Size>(sizes[0]);
  useCounts(measured);
  const shown = isPhone ? [chosen] : sizes;
  useEffect(() => {
    const now = { says: t('costs.lesson'), because: t('costs.legend') };
    const runs = [{ name: t('costs.show'), now, next: null, nextChapter: null }];
    covering.setState({ noted: { title: t('costs.show'), runs, about: [], isCover: true } });
    return () => covering.setState({ noted: null });
  }, [t]);

  const nameOf = ({ entry }: Measured): string => t(`${entry.portrait.catalogue}.name.${entry.protocol.id}`);
  const runName = (each: Measured, size: Size): string => t('costs.run', { name: nameOf(each), size });
  const watch = (each: Measured, size: Size): void => {
    const run = countIn(each, size);
    if (run === undefined) return;
    showAlone(player, { entries: [each.entry] }, run, runName(each, size));
    if (!isStartByHand()) player.getState().play();
  };
  const blocks = (['value', 'transaction'] as const)
    .map((writes) => ({ writes, rows: measured.filter(({ measure }) => measure.writes === writes) }))
    .filter(({ rows }) => rows.length > 0);

  return (
    <Cover
      id={costsId}
      label={t('costs.show')}
      title={t('costs.show')}
      choices={
        isPhone ? (
          <nav aria-label={t('costs.size')}>
            {sizes.map((size) => (
              <button key={size} type="button" aria-pressed={size === chosen} onClick={() => choose(size)}>
                {t('costs.servers', { size })}
              </button>
            ))}
          </nav>
        ) : null
      }
      first="td button"
    >
      <h1>{t('costs.lesson')}</h1>
      <table className="costs">
        <thead>
          <tr>
            <td />
            <th colSpan={shown.length}>{t('costs.messages')}</th>
            <th rowSpan={2}>{t('costs.delays')}</th>
            <th colSpan={shown.length}>{t('costs.disks')}</th>
          </tr>
          {isPhone ? null : (
            <tr>
              <th>{t('costs.among')}</th>
              {['messages', 'disks'].map((group) => shown.map((size) => <th key={`${group} ${size}`}>{size}</th>))}
            </tr>
          )}
        </thead>
        {blocks.map(({ writes, rows }) => (
          <tbody key={writes}>
            <tr>
              <th scope="rowgroup" colSpan={2 + 2 * shown.length}>
                {t(`costs.${writes}`)}
              </th>
            </tr>
            {rows.map((each) => (
              <tr key={each.entry.protocol.id} data-testid={`costs-${each.entry.protocol.id}`}>
                <th scope="row">
                  <button type="button" onClick={() => watch(each, chosen)}>
                    {nameOf(each)}
                  </button>{' '}
                  <span>{t(`${each.entry.portrait.catalogue}.cost.${each.entry.protocol.id}`)}</span>
                </th>
                {shown.map((size) => (
                  <td key={size}>
                    <button
                      type="button"
                      aria-label={`${figureOf(countIn(each, size))}: ${runName(each, size)}`}
                      onClick={() => watch(each, size)}
                    >
                      {figureOf(countIn(each, size))}
                    </button>
                  </td>
                ))}
                <td>{countIn(each, chosen)?.delays}</td>
                {shown.map((size) => (
                  <td key={size}>{countIn(each, size)?.disks}</td>
                ))}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
      <p className="costs-legend">{t('costs.legend')}</p>
    </Cover>
  );
}

/** The messages until the client has its answer, and those after it: `4 + 2`. */
const figureOf = (cost: CountedWrite | undefined): string =>
  cost === undefined ? '…' : [cost.messages, ...(cost.notices > 0 ? [cost.notices] : [])].join(' + ');
