import { type Model, modelOf } from '../../../engine/contract/model';
import { withRules } from '../../shared/with-rules';
import { protocols } from '../model/protocol';
import { orderService, type Pattern, type Shop } from '../model/state';

type Trials = Model<Shop>['trials'];

const modelFor = (pattern: Pattern, trials: Trials): Model<Shop> => ({
  protocol: protocols[pattern],
  requests: () => [{ to: orderService, request: { type: 'order', amount: 2 } }],
  takes: ({ context }, { type }) => (context.kind === 'order') === (type === 'order'),
  withRules,
  goals: [],
  small: {},
  trials,
});

const fence: Trials = {
  idempotent: { bounds: { copies: 1 } },
  'empty-cancel': { bounds: { losses: 1 } },
  // The timeout must come while the first call is still in flight.
  'late-try': { bounds: { timers: 'anyTime' } },
};

export const shopModels = {
  saga: modelFor('saga', fence),
  tcc: modelFor('tcc', fence),
  outbox: modelFor('outbox', { idempotent: { bounds: { losses: 1 } }, 'same-transaction': { bounds: { crashes: 1 } } }),
};

export const models = Object.values(shopModels).map(modelOf);
