import { type JSX, useMemo } from 'react';
import type { ProtocolEntry } from '../../kernel/entry';
import { checkDialogs } from '../../page/checking';
import type { OverviewId } from '../../page/contract';
import type { Registry } from '../../runs/registry';
import { checkerTools } from '../../search/tools';
import type { Checker } from '../../views/checker/checker-ports';
import type { Overview } from '../../views/inspector/panel';
import { late } from '../../views/late/late';
import { browserClock } from '../browser-clock';
import { MissingDialog } from '../missing-dialog';
import { startJob } from './client';

const Dialog = late(async () => (await import('../../views/checker/checker-dialog')).CheckerDialog, MissingDialog);

type Parts = Pick<Checker, 'models' | 'tabs'>;

/** The dialogs of the checker. Those with a group are only in the search, and not among the tables and tools. */
export function checkerOverviews(parts: Parts, entries: readonly ProtocolEntry[]): readonly Overview[] {
  const listed: readonly OverviewId[] = [checkDialogs.cluster, checkDialogs.rules];
  return checkerTools(parts.models, entries).map((tool) => ({
    ...tool,
    group: listed.includes(tool.id) ? null : 'story.checker',
    component: ({ registry }) => <CheckerPart id={tool.id} registry={registry} parts={parts} />,
  }));
}

interface PartProps {
  readonly id: OverviewId;
  readonly registry: Registry;
  readonly parts: Parts;
}

function CheckerPart({ id, registry, parts }: PartProps): JSX.Element {
  // A new object would start the search again.
  const checker = useMemo(
    () => ({ registry, ...parts, start: startJob, clock: browserClock(window) }),
    [registry, parts],
  );
  return <Dialog {...{ id, checker }} />;
}
