import { describe, expect, it } from 'vitest';
import { library } from '../search/shipped-fixture';
import { blocksOf } from '../study/background';
import { protocolsOf } from './protocols-of';

describe('the protocols of its setups', () => {
  it.each(library.pages)('are enough for the background page $id', (page) => {
    const wanted = protocolsOf(
      page.runs.map(({ setup }) => setup),
      new Map(),
    );
    expect(
      blocksOf(
        page,
        library.entries.filter(({ protocol }) => wanted.includes(protocol.id)),
      ).ok,
    ).toBe(true);
  });
});
