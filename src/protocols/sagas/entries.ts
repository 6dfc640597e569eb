import { entryOf } from '../../engine/kernel/entry';
import { withFaults } from '../shared/faults/with-faults';
import { dialectOf } from './explain/dialect';
import { faults } from './explain/faults';
import { portrait } from './explain/portrait';
import { story } from './explain/story';
import { protocols } from './model/protocol';

export const entries = Object.values(protocols).map((protocol) => {
  const dialect = dialectOf(protocol);
  return entryOf({
    protocol,
    aliases: protocol.id === 'saga' ? ['sagas'] : [],
    portrait,
    story: withFaults(story, dialect, faults),
    dialect,
    annotator: async () => (await import('./explain/annotator')).annotator,
  });
});
