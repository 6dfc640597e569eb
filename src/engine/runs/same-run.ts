import type { ScenarioSource } from './registry';

/** For a scenario that an act has changed, the object with which its run was opened. A copy has no entry, so it is another run. */
const opened = new WeakMap<ScenarioSource, ScenarioSource>();

const asOpened = (scenario: ScenarioSource): ScenarioSource => opened.get(scenario) ?? scenario;

/** The scenario of the same run with another front matter, such as after a client has joined. */
export function withChangedFields(old: ScenarioSource, fields: ScenarioSource['parts']['fields']): ScenarioSource {
  const scenario = { id: old.id, parts: { ...old.parts, fields } };
  opened.set(scenario, asOpened(old));
  return scenario;
}

/** Whether only acts lie between the two. Opening a scenario again gives another run. */
export const isSameRun = (a: ScenarioSource, b: ScenarioSource): boolean => asOpened(a) === asOpened(b);
