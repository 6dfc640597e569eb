import { type CSSProperties, type JSX, useEffect, useMemo, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Registry } from '../../../../engine/runs/registry';
import { textWidth } from '../../../../engine/text/text-width';
import type { PageState } from '../../../../state/page/contract';
import { currentState } from '../../../../state/page/current-run';
import { isStartByHand } from '../../../../state/page/open-and-play';
import { showAlone } from '../../../../state/page/show-alone';
import { usePageStore } from '../../../../state/page/use-page';
import { Button, Tabs } from '../../../../ui/controls';
import { Cover } from '../../../../ui/modal/cover';
import { type FaultName, faultNames, type VariantName } from '../../explain/faults/fault-run';
import { type Moment, sameMoment } from '../../explain/faults/moments';
import { type Outcome, resultOf } from '../../explain/faults/outcome';
import styles from './comparison.css?url';
import { faultText } from './deed-text';
import { faultRunsOf, useMissingRuns } from './fault-runs';
import { FieldRow } from './field-row';
import { FieldSign } from './field-sign';
import phoneStyles from './phone.css?url';
import { ResultRow } from './result-row';

/** The first of each row is the protocol of the papers. */
const variantsOf = [
  ['alone', 'asking'],
  ['skeen', 'book'],
] as const;
const id = 'overview-commit';
const outcomes: readonly Outcome[] = ['waits', 'disagrees', 'agrees'];

/** The user chooses a moment in one of the rows. The other row shows the same moment. */
interface View {
  readonly fault: FaultName;
  readonly variants: readonly VariantName[];
  readonly row: number;
  readonly place: number;
}

/** The user may watch a run and then return to the comparison. It should look the same. */
let last: View | null = null;

/** Otherwise it always opens the same way, so that a lecturer knows what the audience will see. */
export function forgetView(): void {
  last = null;
}

function forgetInSearch(now: PageState, before: PageState): void {
  if (before.where.dialog?.id === 'picker' && now.where.route !== before.where.route) forgetView();
}

/** The same fault at the same moment in two-phase and in three-phase commit. */
export function Comparison({ registry }: { readonly registry: Registry }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const [view, setView] = useState(() => last ?? viewOf('coordinatorDies', ['alone', 'skeen']));
  const { fault, variants } = view;
  const rows = useMemo(() => variants.map((variant) => faultRunsOf(variant, fault)), [variants, fault]);
  useMissingRuns(rows);

  const moments = rows[view.row]?.moments ?? [];
  const places = rows.map((row, i) => (i === view.row ? view.place : sameMoment(moments, view.place, row.moments)));
  const show = (next: View): void => {
    page.subscribe(forgetInSearch);
    last = next;
    setView(next);
  };
  const chooseVariant = (row: number, variant: VariantName): void => {
    const place = sameMoment(rows[row]?.moments ?? [], places[row] ?? 0, faultRunsOf(variant, fault).moments);
    show({ fault, variants: variants.map((each, i) => (i === row ? variant : each)), row, place });
  };

  const claimAt = (moment: Moment | undefined, twins?: readonly Moment[]): string =>
    moment === undefined ? '' : faultText(t, moment, fault, twins);
  const claim = claimAt(
    moments[view.place],
    rows.flatMap((row, i) => row.moments[places[i] ?? 0] ?? []),
  );
  const [first = null, second = null] = rows.map((row, i) => row.runAt(places[i] ?? 0));
  const results = useMemo(() => [first, second].map((run) => run && { run, ...resultOf(run) }), [first, second]);
  useEffect(() => {
    const runs = results.flatMap((result, i) => {
      if (result === null) return [];
      const { run, says, because } = result;
      const variant = t(`atomic-commit.variant.${variants[i]}`);
      const name = `${t(`atomic-commit.name.${run.trace.protocol.id}`)}: ${variant}`;
      const now = { says: t(says.id, says.values), because: because === null ? '' : t(because.id, because.values) };
      return [{ name, now, next: null, nextChapter: null }];
    });
    const about = [t('atomic-commit.panel.compare.another', { fault })];
    page.setState({ cover: { title: claim, runs, about, isCover: true } });
    return () => page.setState({ cover: null });
  }, [claim, results, variants, fault, t, page]);

  const watch = (row: number, place: number): void => {
    const run = rows[row]?.runAt(place);
    if (!run) return;
    showAlone(page, registry, run, claimAt(rows[row]?.moments[place]));
    if (!isStartByHand()) currentState(page).play();
  };
  // The buttons follow three-phase commit, because it has more moments.
  const stepButton = (name: 'earlier' | 'later', place: number): JSX.Element => (
    <Button disabled={!rows[1]?.moments[place]} onClick={() => show({ ...view, row: 1, place })}>
      {t(`atomic-commit.panel.compare.${name}`)}
    </Button>
  );

  return (
    <Cover
      id={id}
      label={t('atomic-commit.panel.compare.show')}
      title={t('atomic-commit.panel.compare.protocols')}
      choices={
        <Tabs
          label={t('atomic-commit.panel.compare.choose')}
          value={fault}
          values={faultNames}
          say={(name) => t(`atomic-commit.panel.compare.${name}`)}
          choose={(name) => show(viewOf(name, variants))}
        />
      }
      first=".compare-field input:checked"
    >
      <p className="compare-difference">{t('atomic-commit.panel.compare.difference')}</p>
      <h1 data-testid="fault" style={{ '--ems': textWidth(claim, 1, true) } as CSSProperties}>
        {claim}
      </h1>
      <p className="compare-terms">
        <span>{t('atomic-commit.story.term.coordinator')}</span>{' '}
        <span>{t('atomic-commit.story.term.participant')}</span>{' '}
        {variants.includes('book') ? <span>{t('atomic-commit.story.term.book')}</span> : null}
      </p>
      <div className="compare-results">
        {results.map((result, i) => (
          <ResultRow
            key={variantsOf[i]?.[0]}
            result={result}
            fault={fault}
            variant={variants[i] ?? 'alone'}
            variants={variantsOf[i] ?? []}
            chooseVariant={(variant) => chooseVariant(i, variant)}
            watch={() => watch(i, places[i] ?? 0)}
          />
        ))}
      </div>
      <section className="compare-fields">
        <h2 className="compare-question">{t('atomic-commit.panel.compare.another', { fault })}</h2>
        <p>{t('atomic-commit.panel.compare.field')}</p>
        {rows.map((runs, i) => (
          <FieldRow
            key={variantsOf[i]?.[0]}
            runs={runs}
            fault={fault}
            variant={variants[i] ?? 'alone'}
            chosen={places[i] ?? 0}
            choose={(place) => show({ ...view, row: i, place })}
            watch={(place) => watch(i, place)}
          />
        ))}
        <ul>
          {outcomes.map((outcome) => (
            <li key={outcome}>
              <FieldSign outcome={outcome} /> {t(`atomic-commit.panel.compare.${outcome}`)}
            </li>
          ))}
        </ul>
        <div className="compare-steps">
          {stepButton('earlier', (places[1] ?? 0) - 1)}
          {stepButton('later', (places[1] ?? 0) + 1)}
        </div>
      </section>
      <link rel="stylesheet" href={styles} precedence="late" />
      <link rel="stylesheet" href={phoneStyles} precedence="late" />
    </Cover>
  );
}

/**
 * Begins with the most interesting moment: the coordinator has told only one participant. If that one can tell the others, the
 * moment before is worse.
 */
function viewOf(fault: FaultName, variants: readonly VariantName[]): View {
  const { moments } = faultRunsOf(variants[0] ?? 'alone', fault);
  const place = moments.findIndex(({ phase }) => phase === 'sends.news' || phase === 'hears.news');
  const isHelped = fault === 'coordinatorDies' && variants[0] === 'asking';
  return { fault, variants, row: 0, place: Math.max(0, isHelped ? place - 1 : place) };
}
