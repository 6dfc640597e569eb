import type { Bounds } from '../contract/model';
import type { ProtocolTypes, RuleId } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { Sought } from './reach-plan';

/** What the user asks the checker. The optional fields are the user's changes to the usual plan. */
export interface Inquiry {
  readonly protocol: string;
  /** The user's cluster. Null if it has another protocol. */
  readonly own: Setup<ProtocolTypes> | null;
  readonly goal: string | null;
  /** The rule of “What does this break?”. */
  readonly rule: RuleId | null;
  /** A position in the model's `lossTrials`, for “Can it do harm?”. */
  readonly loss?: number;
  /** Goals that the user has typed. They are about `own`. */
  readonly sought?: Sought;
  readonly isOwn?: boolean;
  /** The same question and bounds, but with all rules on. */
  readonly hasAllRules?: boolean;
  /** A position in the variants of the model. */
  readonly variant?: number | undefined;
  readonly sizes?: Readonly<Record<string, number>>;
  readonly bounds?: Partial<Bounds>;
  readonly isSettled?: boolean;
}
