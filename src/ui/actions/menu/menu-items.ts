import type { Act } from '../../../engine/kernel/act';
import type { InFlight } from '../../../engine/kernel/agenda';
import { milliseconds } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';

export type AnyAct = Act<ProtocolTypes>;

/** A number that the user can change before the act. */
export interface Amount {
  readonly value: number;
  readonly least: number;
  readonly most: number;
  readonly unit: 'ms' | '×' | '%';
}

export interface MenuItem {
  /** Selects the text `menu.ID`. */
  readonly id: string;
  readonly values: Readonly<Record<string, string>>;
  readonly amount: Amount | null;
  /** Null if the act is not possible. Then the text says why. */
  readonly actFor: ((amount: number) => AnyAct) | null;
}

/** Commands accept at most a day. */
export const span: Amount = { value: 0, least: 0, most: 86_400_000, unit: 'ms' };
const delay: Amount = { ...span, value: 50, least: 0.001 };

export const item = (id: string, actFor: MenuItem['actFor'], amount: Amount | null = null, values = {}): MenuItem => ({
  ...{ id, values, amount, actFor },
});
export const plain = (id: string, act: AnyAct, values = {}): MenuItem => item(id, () => act, null, values);

export const cutItems = [plain('healAll', { type: 'heal', who: [] })];

/** A message that a cut holds back has no arrival time to change. */
export function messageItems({ id: message, from, to, parcel }: InFlight<ProtocolTypes>, isHeld: boolean) {
  const isStream = parcel.type !== 'message' || parcel.connection !== null;
  const drop = plain(isStream ? 'dropStream' : 'drop', { type: 'drop', message });
  if (isHeld) return [plain('healLink', { type: 'heal', who: [from, to] }), drop];
  return [
    plain('deliverNow', { type: 'deliverNow', message }),
    item('delay', (ms) => ({ type: 'delay', message, by: milliseconds(ms) }), delay),
    drop,
    isStream ? item('duplicateStream', null) : plain('duplicate', { type: 'duplicate', message }),
  ];
}
