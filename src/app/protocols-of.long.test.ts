import { describe, expect, it } from 'vitest';
import { blocksOf } from '../engine/questions/background';
import { library } from '../features/search/model/shipped-fixture';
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
