import type { Annotator } from '../../../engine/contract/annotator';
import { timerOf } from '../../../engine/kernel/step-event';
import { annotatorOf } from '../../shared/annotator';
import type { Shop } from '../model/state';
import { giveaways } from './giveaways';
import { portrait } from './portrait';
import { say } from './situation';

const annotations = annotatorOf(portrait, {
  marks: {
    begun: 'decision',
    confirming: 'decision',
    cancelling: 'decision',
    completed: 'decision',
    cancelled: 'decision',
    placed: 'commit',
    placedAlone: 'commit',
    queued: 'commit',
    applied: 'commit',
    compensated: 'commit',
    tried: 'commit',
    confirmed: 'commit',
    released: 'commit',
    refused: 'note',
    empty: 'note',
    late: 'note',
    repeated: 'note',
    delivered: 'note',
    retries: 'waiting',
  },
  reasons: ['gives-up'],
  reworded: ['applied', 'compensated'],
  saidBy: { idempotent: ['repeated'] },
  isTimeout: ({ step }) => timerOf(step) !== null,
});

export const annotator: Annotator<Shop> = { ...annotations, giveaways, laneTitle: (kind) => say(`story.face.${kind}`) };
