import type { Giveaways } from '../../../engine/contract/annotator';
import { messageOf } from '../../../engine/kernel/step-event';
import { giveaways as ensembleGiveaways } from '../../zookeeper/explain/annotator/giveaways';
import { shortZxid } from '../../zookeeper/model/zxid';
import type { Service } from '../model/state';

/** They know only their own messages and marks, which no client has. */
const ofServers = ensembleGiveaways as unknown as Giveaways<Service>;

export const giveaways: Giveaways<Service> = {
  ofMessage(message, route) {
    switch (message.type) {
      case 'CALL':
      case 'REQUEST':
        return { states: `call ${JSON.stringify(message.call)}` };
      case 'REPLY':
        return { states: `reply ${route.to} ${JSON.stringify(message)}` };
      case 'EVENT':
        return { states: `watch ${shortZxid(message.zxid)} ${message.event}` };
      case 'SESSION':
        return message.timeout <= 0 ? { states: 'expired' } : null;
      case 'REVALIDATE':
        if (message.isValid === null) return { states: 'revalidate' };
        return { states: message.isValid ? 'valid' : 'expired', reveals: ['revalidate'] };
      case 'COMMITANDACTIVATE':
      case 'INFORMANDACTIVATE':
        return { states: `commit ${shortZxid(message.zxid)}` };
      default:
        return ofServers.ofMessage(message, route);
    }
  },
  ofMark(name, values, context) {
    const message = messageOf(context.step);
    if (message?.type === 'REPLY') {
      const reply = `reply ${context.process} ${JSON.stringify(message)}`;
      if (name === 'answer') return { states: reply };
      if (name === 'shows') return { reveals: [reply] };
    }
    if (name === 'watchFired') return { states: `watch ${values.zxid} ${values.event}` };
    return name === 'expired' ? { states: 'expired' } : ofServers.ofMark(name, values, context);
  },
};
