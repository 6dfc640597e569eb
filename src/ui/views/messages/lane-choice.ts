import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { type LaneChoice, usualChoice } from '../../../engine/messages/choose-lanes';
import type { AnyTrace } from '../../../engine/runs/any-trace';

type Setup = AnyTrace['setup'];

/** A choice belongs to a setup. So it outlasts acts and other views, and hides nothing in another run. */
const store = createStore(() => ({ choices: new WeakMap<Setup, LaneChoice>() }));

export const laneChoiceOf = (setup: Setup): LaneChoice => store.getState().choices.get(setup) ?? usualChoice;

export const useLaneChoice = (setup: Setup): LaneChoice => useStore(store, () => laneChoiceOf(setup));

export const changeLaneChoice = (setup: Setup, change: Partial<LaneChoice>): void =>
  store.setState(({ choices }) => ({ choices: choices.set(setup, { ...laneChoiceOf(setup), ...change }) }));
