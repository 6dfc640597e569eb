import '../../src/cli/provide-texts';
import { createTranslator } from '../../src/engine/i18n/translator';
import { inFlight } from '../../src/engine/kernel/intervene';
import { advanceTo, arrivalIn, begin } from '../../src/engine/kernel/run';
import { exchangeOf } from '../../src/engine/messages/exchange';
import { layOut } from '../../src/engine/messages/layout';
import { sceneOf } from '../../src/engine/messages/scene';
import { act, at, ms, order, p1, p2, p3, toy, toySetup } from '../kernel/toy';

const send = (to, text) => ({ type: 'send', to, connection: null, message: { type: 'HINT', text } });
const answers = { ping: 'pong', beg: 'no' };

/** The timer `clock` pings P2 every 30 ms, and `bell` asks it. */
function talk(event) {
  if (event.kind === 'message' && event.message.text in answers) return [send(event.from, answers[event.message.text])];
  if (event.kind !== 'timer') return [];
  return [
    send(p2, event.timer === 'clock' ? 'ping' : 'ask'),
    { type: 'startTimer', timer: event.timer, between: [ms(30), ms(30)] },
  ];
}

function step(state, event) {
  const [next, effects] = toy.step(state, event);
  return event.message?.text === 'stale' ? [state, []] : [next, [...effects, ...talk(event)]];
}

const plain = (text) => ({ id: 'story.plain', values: { text } });
const portrait = {
  label: ({ text }) => ({ ...plain(text), isHeartbeat: /^p[io]ng/.test(text), isRefusal: text === 'no' }),
  message: () => ({ family: 'hint' }),
  request: () => 'order',
  outcome: ({ outcome }) => ({ status: 'ok', error: null, value: outcome.result }),
};
const textIn = ({ step }) => arrivalIn(step)?.message.text;
const annotator = {
  marks(context) {
    if (context.step.occurrence.event?.timer === 'bell') return [{ ...plain('timeout'), kind: 'timeout' }];
    return textIn(context) === 'ping!' ? [{ ...plain('commits'), kind: 'commit' }] : [];
  },
  reception: (context) => (['spare', 'no'].includes(textIn(context)) ? 'needless' : null),
};

export const booted = () => advanceTo(begin({ ...toy, step }, toySetup({ processes: 3 })), at(1));
export const tell = (trace, text, receivers = [p2]) =>
  order(trace, p1, ...receivers.map((to) => ({ type: 'hint', to, text })));
export const repeating = (trace, timer) => order(trace, p1, { type: 'start', timer, span: ms(1) });
export const tamper = (trace, type) => act(trace, { type, message: inFlight(trace.head.world)[0].id });

export const options = { lanes: [p1, p2, p3], showsAll: false, t: createTranslator('en') };
export const exchangeIn = (trace) => exchangeOf(trace, portrait, annotator);
export const layoutOf = (trace, changes = {}) => layOut(exchangeIn(trace), { ...options, ...changes });
export const drawn = (trace, changes = {}, playhead = trace.steps.length) =>
  sceneOf(layoutOf(trace, changes), { left: 0, right: 1e6, playhead });

/** The texts on a lane, without the orders that drive the toys. */
export const lane = ({ boxes }, id) =>
  boxes.filter(({ process, kind }) => process === id && kind !== 'request').map(({ text }) => text);
export const fates = ({ arrows }) => arrows.map(({ text, fate }) => `${text} ${fate}`);
