import { algorithmOf } from '../../../engine/contract/algorithm';
import type { TextFiles, Texts } from '../../package';
import { basic } from './basic';
import { commit } from './commit';
import { fast } from './fast';
import { multi } from './multi';
import { catalogue } from './reading';

export const texts = (): TextFiles => import.meta.glob<Texts>('./words/*.json', { import: 'default' });
export const catalogueOf = (): string => catalogue;

export const algorithms = {
  paxos: algorithmOf(basic),
  'multi-paxos': algorithmOf(multi),
  'fast-paxos': algorithmOf(fast),
  'paxos-commit': algorithmOf(commit),
};
