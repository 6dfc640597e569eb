import { entryOf } from '../../engine/contract/entry';

import { dialect } from './explain/dialect';
import { portrait } from './explain/portrait';
import { story } from './explain/story';
import { pingPong } from './model/protocol';

export const entries = [entryOf({ protocol: pingPong, portrait, story, dialect })];
