import { setup } from 'xstate';
import type { MachineTypes } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import { sources } from '../rules';
import { serviceActions, serviceGuards } from '../service';
import type { Context, Pattern, Shop } from '../state';

// A call for any order can come at any time, so the guards look up its record. The state is the record that has changed last.

/** The three patterns have the same guards and actions, and differ in their states. */
export const serviceSetup = setup({
  types: {} as MachineTypes<Shop, Context>,
  guards: asGuards(serviceGuards),
  actions: asActions(newTurn<Shop, Context>, serviceActions),
});

export const inEveryState = {
  synced: { actions: 'finishCommit' },
  request: [{ guard: 'isRead', actions: 'read' }, { guard: 'canTake', actions: 'take' }, { actions: 'reject' }],
} as const;

export const repeated = { guard: 'isRepeat', actions: 'answerAgain' } as const;
export const late = { guard: 'isLate', actions: 'refuseLate' } as const;
export const tooLittle = { guard: 'hasTooLittle', target: '.refused', actions: 'refuse' } as const;
export const empty = { guard: 'isEmpty', target: '.cancelled', actions: 'noteCancel' } as const;

export const stateOf = (pattern: Pattern) => ({ meta: { source: sources[pattern] } }) as const;
