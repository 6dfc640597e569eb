import { readLink } from '../../src/engine/sharing/link';
import { openLinked } from '../../src/engine/sharing/open-link';
import { registryOf } from '../shared-run';
import { median } from '../statistics';
import { stopwatch } from '../stopwatch';

interface OpenLinkInput {
  readonly root: string;
  readonly fragment: string;
  readonly opens: number;
}

/** Measures how long a link takes to open. The first time counts most, because a page opens its link right after it starts. */
export async function measureOpenLink({ root, fragment, opens }: OpenLinkInput) {
  const registry = registryOf(root);
  const laps: number[] = [];
  for (let i = 0; i < opens; i++) {
    const lap = stopwatch();
    const opened = openLinked(await readLink({ hash: fragment, search: '' }), registry);
    laps.push(lap().ownMs);
    if (opened?.ok !== true) throw new Error(`the link can be opened: ${opened?.problem.id}`);
  }
  const [firstMs = Number.NaN] = laps;
  return { firstMs, medianMs: median(laps) };
}
