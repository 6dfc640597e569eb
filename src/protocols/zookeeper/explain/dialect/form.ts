import type { FormField, SetupForm } from '../../../../engine/contract/setup-form';
import { chanceGroup, configGroup, numberField, rulesGroup, settingFields, startField } from '../../../shared/form';
import { zookeeper } from '../../model/protocol';
import { board } from './board';
import { defaults, maxServers, settings } from './setup-reader';

const memberField = (key: 'servers' | 'observers', from: number, initial: number): FormField =>
  numberField(
    [key],
    { label: `zookeeper.scenario.form.${key}`, hint: null },
    { from, to: maxServers - 1 + from, initial },
  );

export const settingWords = (key: string): Pick<FormField, 'label' | 'hint'> => ({
  label: null,
  hint: `zookeeper.scenario.form.config.${key}`,
});

/** The form in which users set up an ensemble. */
export const form: SetupForm = {
  board,
  groups: [
    {
      label: 'zookeeper.scenario.form.members',
      hint: null,
      isFolded: false,
      fields: [memberField('servers', 1, defaults.servers), memberField('observers', 0, 0), startField],
    },
    chanceGroup(defaults),
    {
      ...configGroup(settingFields(settings, settingWords)),
      // Few users need it.
      isFolded: true,
    },
    rulesGroup('zookeeper', zookeeper.rules),
  ],
  title: ({ servers = '', observers = '' }) => ({
    id: `zookeeper.scenario.form.${Number(observers) > 0 ? 'titleWithObservers' : 'title'}`,
    values: { servers: Number(servers), observers: Number(observers) },
  }),
};
