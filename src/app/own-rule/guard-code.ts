import { createStore, useStore } from 'zustand';
import type { Code } from '../../engine/kernel/code';
import { provideSandbox } from '../../engine/kernel/decision';
import type { Sentence } from '../../engine/kernel/sentence';
import { type Carrier, currentCarrier } from '../../engine/lessons/carrier';
import { gate, keyOfCode, type Watch } from '../../engine/runs/consent';
import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { placeOf } from '../../state/page/routes';
import { missingNotice } from '../../ui/hooks/failed-downloads';

export const codeRefused: Sentence = { id: 'own-rule.consent.refused', values: {} };

const reopenings = createStore(() => 0);

/** It grows when the screen must compute its runs again, because their code may run now. */
export const useReopenings = (): number => useStore(reopenings);

/** Puts the gate before all code. If a screen meets code, such as a lecture, the page asks once there and then opens the screen again. */
export function guardCode(page: PageStore): void {
  const asked = new Set<string>();
  // The dialog can open after the carrier has been read.
  const carriers = new WeakMap<Code, Carrier | null>();
  provideSandbox((code) => {
    carriers.set(code, currentCarrier());
    return gate.sandbox(code);
  });
  gate.askWith((code, text) =>
    ask(page, code, text === undefined ? (carriers.get(code) ?? null) : { type: 'scenario', text }),
  );
  gate.onRefusal(async (code) => {
    const { route } = page.getState().where;
    const key = placeOf(route) + keyOfCode(code);
    if (asked.has(key)) return;
    asked.add(key);
    await gate.ask(code);
    if (!gate.isAdmitted(code)) return;
    if (placeOf(page.getState().where.route) !== placeOf(route)) page.getState().navigate(route);
    reopenings.setState((count) => count + 1);
  });
}

/** Opens a run that might have code. Null if the user does not let that run. */
export const withConsent = <T>(
  page: PageStore,
  carrier: Carrier,
  open: (watch: Watch) => Promise<T>,
): Promise<T | null> => gate.opening(open, (code) => ask(page, code, carrier));

const ask = (page: PageStore, code: Code, carrier: Carrier | null): Promise<void> =>
  import('./ask-consent')
    .then(({ askConsent }) => askConsent(page, code, carrier))
    .catch(() => currentState(page).tell(missingNotice));
