import { duration, type ProcessId, processId } from '../../../../engine/kernel/ids';
import type { Rule } from '../../../../engine/kernel/protocol';
import type { Read } from '../../../../engine/kernel/read-result';
import type { Setup } from '../../../../engine/kernel/world';
import {
  checkKeys,
  elements,
  type Field,
  fieldOf,
  oneOf,
  readCommon,
  readSwitch,
  refuse,
  wholeNumber,
} from '../../../shared/fields';
import { openingBalance } from '../../model/account';
import type { AtomicCommit, CommitConfig, Variant } from '../../model/state';

export const maxParticipants = 9;
export const largestBalance = 1_000_000;
export const longestTimeout = 600_000;
export const coordinatorId = processId(0);
export const participantIds = (count: number): readonly ProcessId[] =>
  Array.from({ length: count }, (_, i) => processId(i + 1));

/**
 * The defaults of a scenario. The timeouts are in milliseconds and long enough that no timer fires without a fault. In the
 * book variant, participants must wait longer than the coordinator: for its `ackTimeout` and two more messages.
 */
export const defaults = {
  participants: 3,
  seed: 1,
  latency: [duration(1000), duration(5000)],
  disk: [duration(2000), duration(6000)],
  cooperation: 'off',
  recovery: 'timer',
  heuristic: 'abort',
  requestTimeout: 200,
  voteTimeout: 40,
  ackTimeout: 40,
  decisionTimeout: 100,
  terminationTimeout: 20,
} as const;
export const timeouts = [
  'requestTimeout',
  'voteTimeout',
  'ackTimeout',
  'decisionTimeout',
  'terminationTimeout',
] as const;

export interface Flavour {
  readonly protocol: string;
  readonly variants: readonly Variant[];
  readonly rules: readonly Rule[];
}

const setupKeys = ['participants', 'accounts', 'start', 'seed', 'timing', 'config', 'rules'];

export const setupReader =
  (flavour: Flavour) =>
  (fields: Readonly<Record<string, unknown>>): Read<Setup<AtomicCommit>> => {
    const root: Field = { value: fields, path: [], problems: [] };
    checkKeys(root, setupKeys);
    const count = wholeNumber(fieldOf(root, 'participants'), {
      from: 1,
      to: maxParticipants,
      otherwise: defaults.participants,
    });
    const participants = participantIds(count);
    const balances = readAccounts(fieldOf(root, 'accounts'), count);
    const setup: Setup<AtomicCommit> = {
      protocol: flavour.protocol,
      ...readCommon(root, defaults, flavour.rules),
      processes: [
        { id: coordinatorId, name: 'C', kind: 'coordinator', stable: { balance: 0, log: [] } },
        ...participants.map((id, i) => ({
          ...{ id, name: `P${id}`, kind: 'participant' as const },
          stable: { balance: balances[i] ?? openingBalance, log: [] },
        })),
      ],
      config: readConfig(fieldOf(root, 'config'), participants, flavour),
    };
    return root.problems.length === 0 ? { ok: true, value: setup } : { ok: false, problems: root.problems };
  };

/** Reads one balance for all participants, or a list with one for each. */
function readAccounts(field: Field, count: number): readonly number[] {
  const limits = { from: 0, to: largestBalance, otherwise: openingBalance };
  if (!Array.isArray(field.value)) return Array.from({ length: count }, () => wholeNumber(field, limits));
  if (field.value.length !== count) refuse(field, `atomic-commit.scenario.oneForEach ${count}`);
  return elements(field, 'atomic-commit.scenario.accounts').map((element) => wholeNumber(element, limits));
}

const configKeys: readonly string[] = ['variant', 'cooperation', 'recovery', 'heuristic', ...timeouts];

function readConfig(field: Field, participants: readonly ProcessId[], { variants }: Flavour): CommitConfig {
  checkKeys(field, configKeys);
  const first = variants[0] ?? 'presumed-nothing';
  const time = (key: (typeof timeouts)[number]): number =>
    wholeNumber(fieldOf(field, key), { from: 1, to: longestTimeout, otherwise: defaults[key] });
  return {
    variant: oneOf(fieldOf(field, 'variant'), variants, first),
    coordinator: coordinatorId,
    participants,
    cooperation: readSwitch(fieldOf(field, 'cooperation'), false),
    recovery: oneOf(fieldOf(field, 'recovery'), ['timer', 'ask'], defaults.recovery),
    heuristic: oneOf(fieldOf(field, 'heuristic'), ['commit', 'abort'], defaults.heuristic),
    requestTimeout: time('requestTimeout'),
    voteTimeout: time('voteTimeout'),
    ackTimeout: time('ackTimeout'),
    decisionTimeout: time('decisionTimeout'),
    terminationTimeout: time('terminationTimeout'),
  };
}
