import { type JSX, useEffect, useState } from 'react';
import type { Translate } from '../../engine/i18n/translator';
import { useSpokenLanguages } from '../../engine/i18n/use-spoken-languages';
import { useWords } from '../../engine/i18n/use-words';
import { stepIndex } from '../../engine/kernel/ids';
import { nameIn } from '../../engine/kernel/world';
import type { Measured } from '../../engine/runs/counted-write';
import { ownName } from '../../engine/story/own-name';
import { currentState } from '../../state/page/current-run';
import { isStartByHand } from '../../state/page/open-and-play';
import { showAlone } from '../../state/page/show-alone';
import { usePageStore } from '../../state/page/use-page';
import { titlesOf } from '../../ui/builder/titles-of';
import { Tabs } from '../../ui/controls';
import { useMeasures } from '../../ui/layout/measures';
import { ExperimentFrame } from '../experiments/experiment-frame';
import { countIn, type Size, sizes, useCounts } from './use-counts';
import './costs.css';

const figures = ['messages', 'delays', 'disks'] as const;

/** What one write costs in each protocol. Each figure is counted in a run, and a click opens that run. */
export function Costs({ measured }: { readonly measured: readonly Measured[] }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const spoken = useSpokenLanguages();
  const isPhone = useMeasures(false).kind === 'phone';
  const [size, choose] = useState<Size>(sizes[0]);
  useCounts(measured);
  useEffect(() => {
    const now = { says: t('costs.lesson'), because: t('costs.legend') };
    const runs = [{ name: t('costs.show'), now, next: null, nextChapter: null }];
    page.setState({ cover: { title: t('costs.show'), runs, about: [], isCover: true } });
    return () => page.setState({ cover: null });
  }, [page, t]);

  const nameOf = ({ entry }: Measured): string => t(`${entry.portrait.catalogue}.name.${entry.protocol.id}`);
  const runName = (each: Measured): string => t('costs.run', { name: nameOf(each), size, writes: each.measure.writes });
  const remarkOn = ({ entry }: Measured): string => t(`${entry.portrait.catalogue}.cost.${entry.protocol.id}`);
  const watch = (each: Measured): void => {
    const run = countIn(each, size);
    if (run === undefined) return;
    const { messages, delays, counted, trace } = run;
    const path = run.path.map((id) => nameIn(trace, id)).join(' → ');
    const noteBy = (say: Translate): string => {
      const { portrait, protocol } = each.entry;
      const how = ownName(say, portrait, `counted.${protocol.id}`, say('costs.how', { path }), { path });
      return say('costs.counted', { messages, delays, how });
    };
    const text = titlesOf(noteBy, t, spoken);
    const about = counted.map((id) => ({ type: 'message', id }) as const);
    const notes = [{ at: trace.head.world.now, step: stepIndex(trace.steps.length - 1), text, about }];
    showAlone(page, { entries: [each.entry] }, { ...run, notes }, runName(each));
    if (!isStartByHand()) currentState(page).play();
  };
  const blocks = (['value', 'transaction'] as const)
    .map((writes) => ({ writes, rows: measured.filter(({ measure }) => measure.writes === writes) }))
    .filter(({ rows }) => rows.length > 0);

  return (
    <ExperimentFrame
      current="costs"
      headline={t('costs.lesson')}
      tabs={
        <Tabs
          label={t('costs.size')}
          value={size}
          values={sizes}
          say={(each) => t('costs.servers', { size: each })}
          choose={choose}
        />
      }
    >
      <table className="costs">
        <Heads isPhone={isPhone} />
        {blocks.map(({ writes, rows }) => (
          <tbody key={writes}>
            <tr>
              <th scope="rowgroup" colSpan={figures.length + (isPhone ? 1 : 2)}>
                {t(`costs.${writes}`, { size })}
              </th>
            </tr>
            {rows.map((each) => (
              <tr key={each.entry.protocol.id} data-testid={`costs-${each.entry.protocol.id}`}>
                <th scope="row">
                  <button type="button" className="text-link" aria-label={runName(each)} onClick={() => watch(each)}>
                    {nameOf(each)}
                  </button>
                  {isPhone && <p className="costs-remark">{remarkOn(each)}</p>}
                </th>
                {figures.map((figure) => (
                  <td key={figure}>
                    {/* All buttons of a row open the same run, so the keyboard needs only the first. */}
                    <button type="button" tabIndex={-1} onClick={() => watch(each)}>
                      {countIn(each, size)?.[figure] ?? '…'}
                      {figure === 'messages' && writes === 'value' && each.measure.isByClient && '*'}
                    </button>
                  </td>
                ))}
                {!isPhone && <td className="costs-remark">{remarkOn(each)}</td>}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
      <p className="costs-legend">{t('costs.legend')}</p>
    </ExperimentFrame>
  );
}

/** A phone has no room for the column of remarks. It has them below the protocol. */
function Heads({ isPhone }: { readonly isPhone: boolean }): JSX.Element {
  const t = useWords();
  return (
    <thead>
      <tr>
        <td />
        {figures.map((figure) => (
          <th key={figure} scope="col">
            {t(`costs.${figure}`)}
          </th>
        ))}
        {!isPhone && <td />}
      </tr>
    </thead>
  );
}
