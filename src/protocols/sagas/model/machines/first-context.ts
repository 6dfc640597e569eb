import type { BootInput } from '../../../../engine/kernel/protocol';
import type { Context, Shop } from '../state';

/** What a service knows when it starts: only its database. */
export const firstContext = ({ kind, config, rulesOff, stable }: BootInput<Shop>): Context => ({
  kind,
  config,
  rulesOff,
  database: stable,
  commits: [],
  client: null,
  unwritten: [],
});
