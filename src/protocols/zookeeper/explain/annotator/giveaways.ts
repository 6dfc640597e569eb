import type { Giveaways } from '../../../../engine/contract/annotator';
import { messageOf } from '../../../../engine/kernel/step-event';
import { nameIn } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { epochOf, shortZxid } from '../../model/zxid';
import { statesAround } from './server-step';

export const giveaways: Giveaways<ZooKeeper> = {
  ofMessage(message, { trace, to }) {
    switch (message.type) {
      case 'NOTIFICATION':
        if (message.leader < 0) return null;
        return { states: `${message.state === 'LOOKING' ? 'vote' : 'leader'} ${nameIn(trace, message.leader)}` };
      case 'LEADERINFO':
        return { states: `epoch ${epochOf(message.zxid)}` };
      case 'ACK':
        return { states: `ack ${shortZxid(message.zxid)}` };
      case 'COMMIT':
      case 'INFORM':
        return { states: `commit ${shortZxid(message.zxid)}` };
      case 'TRUNC':
        return { states: `truncate ${to}` };
      default:
        return null;
    }
  },
  ofMark(name, values, context) {
    const { trace, step, process } = context;
    switch (name) {
      case 'votes-quorum':
        return { states: `leader ${values.leader}`, reveals: [`vote ${values.leader}`] };
      case 'following':
      case 'observing':
        return { states: `leader ${values.leader}` };
      case 'leading':
        return { states: `leader ${nameIn(trace, process)}` };
      case 'serving':
        return { states: `epoch ${values.epoch}` };
      case 'ack-counted':
        return { states: `ack ${values.zxid}` };
      case 'new-leader-acked':
        return { states: `ack ${statesAround(context)?.[1].stable.acceptedEpoch}.0` };
      case 'commits': {
        // One COMMIT can commit a range of writes.
        const message = messageOf(step);
        return { states: `commit ${message?.type === 'COMMIT' ? shortZxid(message.zxid) : values.zxid}` };
      }
      case 'drops':
      case 'cannot-truncate':
        return { reveals: [`truncate ${process}`] };
      default:
        return null;
    }
  },
};
