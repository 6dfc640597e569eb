import { type Diagram, rowsIn } from '../../src/engine/messages/diagram/diagram';
import type { Exchange } from '../../src/engine/messages/exchange-types';

/** Within one step. */
const turns = { wait: 0, head: 0.1, mark: 0.2, cross: 0.3, dot: 0.4 };

/** Compares the heights in the diagram of a whole run with the order of its steps. */
export function* problemsOfOrder(exchange: Exchange, diagram: Diagram): Generator<string> {
  const rows = rowsIn(diagram, { top: 0, bottom: diagram.height }).map(({ row }) => row);
  const events = eventsIn(rows, exchange, diagram.draft.longWait).sort((a, b) => a.time - b.time);
  const lastOn = new Map();
  let [lowest, wall, request] = [-1, -1, -1];
  for (const event of events) {
    const { sign, step, height, lane, kind, start, row } = event;
    const name = `the ${sign} of step ${step}`;
    const isWall = sign === 'wait' || kind === 'fault' || kind === 'repair';
    if (height < wall) yield `${name} has risen above a fault, repair or wait`;
    if (isWall && lowest > height) yield `something has sunk below ${name}`;
    if (height < request && (sign === 'dot' || sign === 'mark')) yield `${name} has risen above a request`;
    if (height < start) yield `${name} points upwards`;
    if (row.type === 'late' && height - start > 3 && !row.repeatsLabel) yield `${name} is far from its label`;
    const last = lastOn.get(lane);
    if (lane && last?.height > height) yield `${name} is out of order on ${lane.name}`;
    // In one row, a reader takes the dot to come first.
    if (sign === 'dot' && row.type === 'arrows' && last?.sign === 'head' && last.height === height)
      yield `${name} stands beside its cause`;
    lastOn.set(lane, event);
    lowest = Math.max(lowest, height);
    if (isWall) wall = height;
    if (kind === 'request') request = height;
  }
  yield* omissions(exchange, diagram, events);
}

/** The dots, heads, crosses, marks and waits. A height is the number of a row. Events of one time are sorted from the top. */
function eventsIn(rows, { steps }: Exchange, longWait: number) {
  const heights = new Map(rows.map((row, i) => [row, i]));
  const startOf = ({ row, below, startsInRow }) =>
    row ? heights.get(row) : (heights.get(below) ?? -1) + (startsInRow ? 0 : 0.5);
  const events = [];
  for (const [height, row] of rows.entries()) {
    const add = (sign, step, more) => events.push({ sign, step, time: step + turns[sign], height, row, ...more });
    if (row.type === 'wait' && row.fixedAt < steps.length) {
      // A heartbeat that was sent just before the end of a wait stands below it.
      let step = row.fixedAt;
      while (steps[row.fixedAt].at - steps[step - 1].at < longWait) step--;
      add('wait', step);
    }
    for (const { step, track, kind } of row.marks ?? []) add('mark', step, { lane: track, kind });
    for (const flight of row.flights ?? []) {
      const { send, message, from, to, end } = flight;
      const start = startOf(flight);
      if (row.type === 'arrows' || flight.row === null) add('dot', send.step, { lane: from, height: start, message });
      if (end?.row !== row) continue;
      add(end.fate === 'lost' ? 'cross' : 'head', end.step, { start, message, lane: end.fate === 'lost' ? null : to });
    }
  }
  return events.sort((a, b) => a.height - b.height);
}

/** Only an ignored answer may lack its head. */
function* omissions({ steps, length }: Exchange, { draft: { trackOf, showsAll } }: Diagram, events): Generator<string> {
  const byStep = steps.map(() => []);
  for (const event of events) byStep[event.step].push(event);
  for (const { index, sends, arrivals, marks } of steps.slice(0, length)) {
    const drawn = (sign) => byStep[index].filter((event) => event.sign === sign);
    const lacks = (sign, { from }, message) =>
      trackOf.get(from) !== trackOf.get(message.to) && !drawn(sign).some((event) => event.message === message);
    for (const send of sends)
      if ((showsAll || send.folded === null) && send.messages.some((message) => lacks('dot', send, message)))
        yield `step ${index} lacks a dot`;
    for (const { send, message, fate, isKept } of arrivals)
      if ((showsAll || isKept) && fate !== 'ignored' && lacks(fate === 'lost' ? 'cross' : 'head', send, message))
        yield `step ${index} lacks the end of an arrow`;
    const own = marks.filter(({ process, isRepeated }) => !isRepeated && trackOf.get(process).processes.length === 1);
    if (drawn('mark').length < own.length) yield `step ${index} lacks a mark`;
  }
}
