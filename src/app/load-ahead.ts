import { packages } from '../protocols/packages';
import type { PageStore } from '../state/page/contract';
import { fetchLateParts } from '../ui/late/late';
import { loadProtocols } from './registry';
import { whenWhere } from './when-where';

/** Loads what the user may want next, while they watch a run. It pauses for the search and for other screens, which need the network. */
export async function loadAhead(page: PageStore): Promise<void> {
  const turn = (): Promise<void> =>
    whenWhere(page, ({ route, dialog }) => route.screen === 'play' && dialog?.id !== 'picker');
  await fetchLateParts(page, turn);
  for (const { protocols } of packages) {
    await turn();
    // A view that needs the protocol tries again, and reports a failure.
    await loadProtocols(page, protocols).catch(() => undefined);
  }
}
