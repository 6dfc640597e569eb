import type { ProtocolFiles, Texts } from '../package';

export const files: ProtocolFiles = {
  firstScenario: () => import('./scenarios/lock-holder-silent.txt?recording'),
  firstTexts: () => import.meta.glob<Texts>('./words/*.json', { query: '?all', import: 'default' }),
  scenarios: () => import('./scenarios'),
};
