import { setup } from 'xstate';
import type { MachineTypes } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import { orderActions, orderGuards } from '../order';
import type { Context, Shop } from '../state';

/** The three patterns have the same guards and actions, and differ in their states. */
export const orderSetup = setup({
  types: {} as MachineTypes<Shop, Context>,
  guards: asGuards(orderGuards),
  actions: asActions(newTurn<Shop, Context>, orderActions),
});

export const inEveryState = {
  synced: { actions: 'finishCommit' },
  request: { actions: 'reject' },
} as const;

export const ready = (source: string) =>
  ({
    meta: { source },
    on: { request: { guard: 'isOrder', target: 'pending', actions: ['begin', 'call'] } },
  }) as const;
