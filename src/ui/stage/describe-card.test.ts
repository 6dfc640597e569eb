import { expect, it } from 'vitest';
import type { Place } from '../../engine/contract/story';
import { describeDisk } from '../../engine/story/describe-disk';
import { describeCard } from './describe-card';

it('leaves no gap for a process whose memory says nothing', () => {
  const place: Place = {
    ...{ role: 'plain', era: 'vacant', group: '', life: 'up', called: null, stance: [], kept: null },
    ...{ cells: [{ slot: 1, label: '1.1', era: 'vacant', where: 'disk', committed: true }], earlier: 0 },
  };
  expect(describeCard('C', place, (id, values) => `${id} ${JSON.stringify(values)}`)).toContain('{"card":"C",');
  expect(describeCard('C', { ...place, cells: [] }, String)).toBe('C');
});

it('does not call an entry saved while the disk still writes it', () => {
  const cells: Place['cells'] = [{ slot: 1, label: '1.1', era: 1, where: 'memory', committed: false }];
  expect(describeDisk({ kept: null, cells } as Place, String)).toEqual(['story.stage.unsaved']);
});

it('names the term of a card that shows no disk', () => {
  const place = { life: 'up', stance: [], kept: null, cells: [] } as unknown as Place;
  const face = { title: null, era: { id: 'term 5', values: {} } };
  expect(describeCard('S1', place, ({ id }) => id, face)).toBe('S1 term 5');
});

it('names a term right after the role if the card shows them together', () => {
  const said = (id) => ({ id, values: {} });
  const place = { life: 'up', stance: [said('follows S5')], kept: null, cells: [] };
  const face = { title: said('follower'), era: said('term 5'), hasEraInTitle: true };
  expect(describeCard('S1', place, (part) => part.id ?? part, face)).toBe('S1 follower term 5 follows S5');
});
