import { know, reach, startTimer } from '../../../shared/turn';
import { shortZxid, unsetZxid } from '../../../zookeeper/model/zxid';
import { startJob } from './jobs';
import type { ClientEvent, ClientTurn, KeeperState } from './state';

/** Gives an event to the EventThread. That calls the watcher for one event at a time, so a slow call delays all later ones. */
export function queueEvent(turn: ClientTurn, event: ClientEvent): void {
  const { waitingEvents, options } = turn.context;
  if (options.callbacks > 0) know(turn, { waitingEvents: [...waitingEvents, event] });
  if (waitingEvents.length === 0) callWatcher(turn, event);
}

/** The watcher hears only of changes of the state. */
export function changeState(turn: ClientTurn, state: KeeperState): void {
  if (state === turn.context.state) return;
  know(turn, { state });
  queueEvent(turn, { type: 'None', state, path: null, zxid: unsetZxid });
}

function callWatcher(turn: ClientTurn, event: ClientEvent): void {
  const { type, state, path, zxid } = event;
  reach(turn, 'notified', { event: type, state, path, zxid: shortZxid(zxid) });
  // A watcher that only notes a change of the state takes no time worth showing.
  if (turn.context.options.callbacks > 0)
    startTimer(turn, 'callback', type === 'None' ? 0 : turn.context.options.callbacks);
  else handle(turn, event);
}

/** The watcher has returned. */
export function endCallback(turn: ClientTurn): void {
  const [first, ...waitingEvents] = turn.context.waitingEvents;
  know(turn, { waitingEvents });
  if (first !== undefined) handle(turn, first);
  if (waitingEvents[0] !== undefined) callWatcher(turn, waitingEvents[0]);
}

/** A recipe or a listener acts on the event. */
function handle(turn: ClientTurn, event: ClientEvent): void {
  const { program, options } = turn.context;
  const { type, path } = event;
  if (path === null || !type.startsWith('Node')) return;
  if (program !== null) know(turn, { program: { ...program, events: [...program.events, event] } });
  if (options.listeners === 'none') return;
  if (type === 'NodeChildrenChanged')
    startJob(turn, { type: 'call', call: { type: 'getChildren', path, watch: true } }, 'listener');
  else startJob(turn, { type: 'listen', path, library: options.listeners }, 'listener');
}
