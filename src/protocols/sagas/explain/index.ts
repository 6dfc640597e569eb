import type { SetupForm } from '../../../engine/contract/setup-form';
import { explanationOf } from '../../package';
import { chanceGroup, configGroup, rulesGroup, settingFields, startField } from '../../shared/form';
import { protocols, type ShopProtocol } from '../model/protocol';
import { explainer } from './explainer';
import { chance, settings } from './setup';
import { say } from './situation';

export { models } from './reach';
export { searchHints } from './search-hints';

const fields = settingFields(settings, (key) => ({ label: `sagas.scenario.form.${key}`, hint: null }));

const formOf = ({ id, rules }: ShopProtocol): SetupForm => ({
  groups: [configGroup([...fields, startField]), chanceGroup(chance), rulesGroup('sagas', rules)],
  title: () => say(`name.${id}`),
});

export const explanations = Object.fromEntries(
  Object.values(protocols).map((protocol) => [protocol.id, explanationOf({ explainer, form: formOf(protocol) })]),
);
