import '../../src/cli/provide-texts';
import { createTranslator } from '../../src/engine/i18n/translator';
import { inFlight } from '../../src/engine/kernel/intervene';
import { advanceTo, arrivalIn, begin } from '../../src/engine/kernel/run';
import { draw } from '../../src/engine/messages/diagram/draw';
import { evenColumns } from '../../src/engine/messages/diagram/lanes';
import { diagramAt, layOut } from '../../src/engine/messages/diagram/live-layout';
import { stillDiagramInParts } from '../../src/engine/messages/diagram/still-diagram';
import { exchangeOf } from '../../src/engine/messages/exchange';
import { finish } from '../../src/engine/runs/work';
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

export const columns = (...groups) =>
  evenColumns(
    groups.map((processes) => ({ name: `P${processes.join('')}`, processes })),
    600,
  );
export const options = { ...columns([p1], [p2], [p3]), showsAll: false, t: createTranslator('en') };
export const exchangeIn = (trace) => exchangeOf(trace, portrait, annotator);
export const layoutOf = (trace, changes = {}) => layOut(exchangeIn(trace), { ...options, ...changes });
export const stillDiagram = (...all) => finish(stillDiagramInParts(...all));
export const drawWhole = (diagram, more = {}) => draw(diagram, { top: 0, bottom: diagram.height, ...more });
export const drawn = (trace, changes = {}, step = trace.steps.length) =>
  drawWhole(diagramAt(layoutOf(trace, changes), step));

/** The rows in words, without the orders that drive the toys. */
export const rowTexts = ({ rows }) => rows.map(({ text }) => text).filter((text) => !text.endsWith(': order'));
/** The messages that have ended, each in the row that has its end. */
export const fates = ({ rows }) =>
  rows
    .filter(({ text }) => !text.endsWith('ends below'))
    .flatMap(({ targets }) => targets.flatMap(({ text, arrow }) => (arrow ? `${text} ${arrow.fate}` : [])));
