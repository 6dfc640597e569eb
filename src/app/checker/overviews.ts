import type { ProtocolEntry } from '../../kernel/entry';
import type { Model } from '../../kernel/model';
import { checkDialogs } from '../../page/checking';
import type { OverviewId } from '../../page/contract';
import { checkerTools } from '../../search/tools';
import type { Overview } from '../../views/inspector/panel';

/** The views of the checker. Those with a group are only in the search, and not among the tables and tools. */
export function checkerOverviews(models: readonly Model[], entries: readonly ProtocolEntry[]): readonly Overview[] {
  const listed: readonly OverviewId[] = [checkDialogs.cluster, checkDialogs.rules];
  return checkerTools(models, entries).map((tool) => ({
    ...tool,
    group: listed.includes(tool.id) ? null : 'story.checker',
  }));
}
