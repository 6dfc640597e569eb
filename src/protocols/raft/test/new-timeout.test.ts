import { describe, expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { createTranslator } from '../../../engine/i18n/translator';
import { networkFields, presetNetwork } from '../../../engine/runs/network';
import { clusterOf } from '../../../engine/runs/resized-cluster';
import { sourceOf } from '../../../state/player/source-fixture';
import { hintOf, slidersOf } from '../../../ui/views/network/sliders';
import { readSettings as readTable, wholeMs, writeSettings } from '../../shared/settings';
import { timeRows } from '../../shared/time-rows';
import { settings as raftSettings } from '../explain/dialect/setup-reader';

describe('a new timeout in a table', () => {
  const settings = { ...raftSettings, transferTimeout: wholeMs('timeout', { from: 1, to: 60_000, initial: 300 }) };
  const written = (table, config) => writeSettings(table, readTable({ value: config, path: [], problems: [] }, table));

  it('is written only if it is set', () => {
    expect(JSON.stringify(written(settings, {}))).toBe(JSON.stringify(written(raftSettings, {})));
    expect(written(settings, { transferTimeout: '1s' })).toEqual({ ...written(settings, {}), transferTimeout: 1000 });
  });

  it('gets a slider with a hint, which follows the presets', () => {
    const { entry: raft, setup } = clusterOf(sourceOf('test', '---\nprotocol: raft\n---\n'), entries);
    const entry = { ...raft, sizing: { ...raft.sizing, times: { ...raft.sizing.times, rows: timeRows(settings) } } };
    const slider = slidersOf({ entry, setup }, presetNetwork(entry, 'world')).at(-1);
    expect(slider).toMatchObject({ key: 'transferTimeout', value: [4200, 4200] });
    expect(hintOf(slider, createTranslator('en'))).toEqual(['A process waits this long before it gives up.']);
    expect(networkFields(entry, slider.withValue([9, 9])).config.transferTimeout).toBe(9);
  });
});
