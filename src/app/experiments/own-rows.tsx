import { type FormEvent, Fragment, type JSX, useEffect, useRef, useState } from 'react';
import type { ProtocolEntry } from '../../engine/contract/entry';
import type { ChartData } from '../../engine/experiments/chart-data';
import type { ChartSpec } from '../../engine/experiments/chart-spec';
import { sizeLimits } from '../../engine/experiments/outage';
import { useWords } from '../../engine/i18n/use-words';
import type { Sentence } from '../../engine/kernel/sentence';
import { readTime } from '../../engine/text/read-quantity';
import { planOnce } from '../../ui/chart/chart-memory';
import { Button, Input, Notice } from '../../ui/controls';
import { inParts } from '../../ui/hooks/in-parts';
import { useKeys } from '../../ui/keys/use-keys';

export interface ChartActionsProps {
  readonly spec: ChartSpec;
  /** Null until it is planned. */
  readonly chart: ChartData | null;
  /** Null until they have loaded. */
  readonly entries: readonly ProtocolEntry[] | null;
  show(spec: ChartSpec): void;
}

/** A row's id is its prefix, and then the values of these fields with hyphens between them. */
const forms = {
  timeout: { prefix: '', fields: { low: '150', high: '200' } },
  size: { prefix: 'servers-', fields: { count: String(sizeLimits.to) } },
} as const;

/** Each field has its own unit, as in the view Network. A text that is no time stays, so that the refusal can quote it. */
function inMs(typed: string): string {
  const time = readTime(typed, { to: Number.MAX_SAFE_INTEGER });
  return time === null ? typed : String(time / 1000);
}

/** Adds and removes the user's own rows: a range of timeouts, or another size of their cluster. */
export function OwnRows(props: ChartActionsProps): JSX.Element | null {
  const { spec, chart, show } = props;
  const t = useWords();
  const opener = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const kind = spec.id === 'raft-timeouts' ? 'timeout' : spec.setup === null ? null : 'size';
  if (kind === null) return null;
  const close = (): void => {
    setOpen(false);
    opener.current?.focus();
  };
  const remove = (row: string): void => {
    show({ ...spec, added: spec.added.filter((each) => each !== row) });
    close();
  };
  return (
    <>
      <Button ref={opener} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t(`experiments.page.add.${kind}`)}
      </Button>
      {isOpen && <RowForm {...props} kind={kind} close={close} />}
      {chart?.lanes
        .filter(({ id }) => spec.added.includes(id))
        .map(({ id, label }) => (
          <Button
            key={id}
            kind="quiet"
            aria-label={t('experiments.page.remove', { row: t(label) })}
            onClick={() => remove(id)}
          >
            {t(label)} ✕
          </Button>
        ))}
    </>
  );
}

interface RowFormProps extends ChartActionsProps {
  readonly kind: keyof typeof forms;
  close(): void;
}

/** It plans the larger chart first, so a refused row leaves the current one as it is. */
function RowForm({ spec, chart, entries, show, kind, close }: RowFormProps): JSX.Element {
  const t = useWords();
  const { prefix, fields } = forms[kind];
  const form = useRef<HTMLFormElement>(null);
  const planning = useRef<AbortController | null>(null);
  const [problem, setProblem] = useState<Sentence | null>(null);
  useEffect(() => {
    form.current?.querySelector('input')?.focus();
    return () => planning.current?.abort();
  }, []);
  useKeys('menu', { Escape: close });
  const add = async (values: readonly string[], signal: AbortSignal): Promise<void> => {
    const row = prefix + values.map((value) => (kind === 'timeout' ? inMs(value) : value)).join('-');
    if (entries === null) return;
    if (chart?.lanes.some(({ id }) => id === row)) return setProblem({ id: 'experiments.page.twice', values: {} });
    const next = { ...spec, added: [...spec.added, row] };
    const plan = await inParts(planOnce(next, entries), signal);
    if (!plan.ok) return setProblem(plan.problem);
    show(next);
    close();
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    planning.current?.abort();
    planning.current = new AbortController();
    const { signal } = planning.current;
    // A Chinese input method can type wide digits.
    const values = [...new FormData(event.currentTarget).values()].map((each) => String(each).normalize('NFKC').trim());
    const size = Number(values[0]);
    if (kind === 'size' && !(Number.isInteger(size) && size >= sizeLimits.from && size <= sizeLimits.to))
      return setProblem({ id: 'experiments.page.badSize', values: sizeLimits });
    add(values, signal).catch((error: unknown) => signal.aborted || reportError(error));
  };
  return (
    <form ref={form} className="experiment-form" onSubmit={submit} onInput={() => setProblem(null)}>
      {Object.entries(fields).map(([name, value], i) => (
        <Fragment key={name}>
          {i > 0 && '–'}
          <Input
            name={name}
            inputMode="numeric"
            autoComplete="off"
            data-limit={12}
            aria-label={t(`experiments.page.field.${name}`)}
            aria-invalid={problem !== null}
            defaultValue={value}
            onFocus={({ target }) => target.select()}
          />
        </Fragment>
      ))}
      {t(`experiments.page.unit.${kind}`)}
      <Button type="submit" kind="primary" disabled={entries === null}>
        {t('experiments.page.add')}
      </Button>
      {problem && <Notice tone="error">{t(problem)}</Notice>}
    </form>
  );
}
