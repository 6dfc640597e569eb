import type { Past } from '../../../engine/contract/story';
import { at } from '../../../engine/kernel/vector';
import type { Process } from '../../../engine/kernel/world';
import type { Milestone, Shop, StepRecord } from '../model/state';

const signs: Readonly<Record<string, 1 | -1>> = { applied: -1, tried: -1, taken: -1, compensated: 1, released: 1 };
const beginnings: readonly Milestone[] = ['begun', 'placed', 'placedAlone'];

/**
 * How the order of a record has changed what a service has available, the oldest change first: -4, 4.
 * The record alone does not say whether an Undo gave anything back, or whether a call counted twice.
 */
export function ledgerOf(
  { id, disk }: Process<Shop>,
  record: StepRecord,
  milestones: Past<Shop>['milestones'],
): readonly number[] {
  const changes: number[] = [];
  let { free } = disk.stable;
  for (let i = milestones.length - 1; i >= 0; i--) {
    const reached = at(milestones, i);
    if (reached === undefined) break;
    const { process, milestone, facts } = reached;
    const isOwn = facts.order === record.order;
    if (isOwn && beginnings.some((each) => each === milestone)) break;
    const sign = signs[milestone];
    if (process !== id || sign === undefined) continue;
    // The disk was wiped, or has a commit that its process has not announced.
    if ((facts.free ?? free) !== free) break;
    const change = sign * Number(facts.amount);
    free -= change;
    if (isOwn) changes.unshift(change);
  }
  const hasTaken = record.state !== 'cancelled' && record.state !== 'refused';
  return changes.length === 0 && hasTaken ? [-record.amount] : changes;
}

export const signed = (change: number): string => (change < 0 ? `−${-change}` : `+${change}`);
