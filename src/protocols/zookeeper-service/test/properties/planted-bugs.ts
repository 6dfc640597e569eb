import type { ProcessEvent, Protocol } from '../../../../engine/kernel/protocol';
import type { Zxid } from '../../../zookeeper/model/zxid';
import type { Call } from '../../model/calls';
import { service } from '../../model/protocol';
import type { ServiceRule, ServiceSafetyRule } from '../../model/rules';
import { refused } from '../../model/shell/output';
import { defaultFeatures, type Service, type ServiceConfig, type ServiceEffect } from '../../model/state';
import type { Case } from './outcome';

type State = Service['state'];
type Mutant = Protocol<Service>;

/** Each step begins with a wrong context. */
const knowing = (wrong: (context: State['context']) => object): Mutant => ({
  ...service,
  step: (state, event, now) =>
    service.step({ ...state, context: { ...state.context, ...wrong(state.context) } } as State, event, now),
});

const believing = (wrong: Partial<ServiceConfig>): Mutant =>
  knowing(({ config }) => ({ config: { ...config, ...wrong } }));

/** A process asks for other effects. */
const asking = (change: (effect: ServiceEffect, state: State) => ServiceEffect | readonly []): Mutant => ({
  ...service,
  step(state, event, now) {
    const [next, effects] = service.step(state, event, now);
    return [next, effects.flatMap((effect) => change(effect, next))];
  },
});

const omitting = (isOmitted: (effect: ServiceEffect, state: State) => boolean): Mutant =>
  asking((effect, state) => (isOmitted(effect, state) ? [] : effect));

const forwards = (effect: ServiceEffect, type: Call['type']): boolean =>
  effect.type === 'send' && effect.message.type === 'REQUEST' && effect.message.call.type === type;

/** A server takes a call for another one. */
const misreading = (change: (call: Call) => Call): Mutant => ({
  ...service,
  step(state, event, now) {
    const misread: ProcessEvent<Service> =
      event.kind === 'message' && event.message.type === 'CALL'
        ? { ...event, message: { ...event.message, call: change(event.message.call) } }
        : event;
    return service.step(state, misread, now);
  },
});

type Decision = Exclude<ServiceRule, ServiceSafetyRule>;

/** For each rule without a switch: a protocol that lacks it, and a run whose last expectation then fails. */
export const bugs: Readonly<Record<Decision, Case & { readonly protocol: Mutant }>> = {
  'timeout-negotiated': {
    protocol: believing({ minSessionTimeout: 1 }),
    front: { clients: '{A: {servers: [S3], timeout: 900ms}}' },
    commands: 'pause A | run 3s | expect A session open',
  },
  'session-unknown': {
    protocol: asking((effect) =>
      effect.type === 'send' && effect.message.type === 'REVALIDATE'
        ? { ...effect, message: { ...effect.message, isValid: true } }
        : effect,
    ),
    commands: 'pause A | run 9s | resume A | run 3s | expect A state Expired',
  },
  'session-silent': {
    protocol: omitting((effect) => effect.type === 'startTimer' && effect.timer.startsWith('session.')),
    commands: 'pause A | run 9s | expect A session expired',
  },
  'session-upgraded': {
    protocol: omitting((effect) => forwards(effect, 'createSession')),
    front: { config: '{localSessionsEnabled: on, localSessionsUpgradingEnabled: on}' },
    commands: 'A create -e /e x | run 1s | expect request 1 ok',
  },
  'connection-refused': {
    protocol: believing({ maxClientCnxns: 0 }),
    front: { clients: '{A: {servers: [S1]}, B: {servers: [S2]}}', config: '{maxClientCnxns: 1}' },
    commands: 'B connect S1 | run 1s | expect B disconnected',
  },
  'packet-too-large': {
    protocol: believing({ maxBuffer: 1000 }),
    front: { config: '{maxBuffer: 100}' },
    commands: 'A set -size 100 /a | run 1s | expect request 1 unknown',
  },
  'call-forwarded': {
    protocol: omitting((effect) => forwards(effect, 'setData')),
    commands: 'A set /a y | run 1s | B get /a | run 1s | expect B result "y"',
  },
  // The mutant asks the leader.
  'call-answered': {
    protocol: misreading((call) => (call.type === 'getData' ? { type: 'sync', path: call.path } : call)),
    commands: 'cut S1 S3 | A get /a | run 1s | expect request 1 ok',
  },
  'sync-waits': {
    protocol: misreading((call) => (call.type === 'sync' ? { type: 'exists', path: call.path, watch: false } : call)),
    commands:
      'cut S3 -> S1 | B set /a y | run 50ms | A sync /a | A get /a | run 50ms | heal | run 1s | expect A result "y"',
  },
  'watch-missed-change': {
    protocol: misreading((call) => (call.type === 'setWatches' ? { ...call, since: (2 ** 50) as Zxid } : call)),
    commands: 'A get -w /a | run 50ms | cut A S1 | B set /a y | run 4s | expect A event NodeDataChanged /a',
  },
  'watch-not-allowed': {
    protocol: believing({ features: { ...defaultFeatures, skipACL: true } }),
    commands: 'A get -w /a | run 50ms | B setAcl /a world:anyone:w | B set /a y | run 1s | expect A events 0',
  },
  'server-chosen': {
    protocol: knowing((context) => ('tried' in context ? { tried: -1 } : {})),
    commands: 'crash S1 | run 3s | expect A connected S2',
  },
  'server-silent': {
    protocol: omitting(
      (effect, { context }) => 'options' in context && effect.type === 'startTimer' && effect.timer === 'readTimeout',
    ),
    commands: 'pause S1 | run 4s | expect A connected S2',
  },
  // The mutant reports a failure, although the write happens.
  'outcome-unknown': {
    protocol: asking((effect) =>
      effect.type === 'abandon' ? { ...effect, type: 'reply', result: refused('SESSIONEXPIRED', '') } : effect,
    ),
    commands: 'cut S1 -> A | A set /a y | run 4s | B get /a | run 1s | expect B result "y" | expect request 1 unknown',
  },
};
