import { registerHooks } from 'node:module';
import { load, resolve } from './typescript-hooks.mjs';

registerHooks({ load, resolve });
