import { isRunning, nameIn, processOf } from '../../../engine/kernel/world';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import type { KeyAct, Player } from '../contract';
import { toggleByHand } from '../run/by-hand';
import { starPoint } from '../story/star-point';
import { reconnectActs } from './reconnect';
import { isCutOff, processToCrash, processToRestart, writeCommand } from './targets';

function crash(state: Player): void {
  const star = state.selection?.type === 'process' ? null : starPoint(state);
  if (star !== null) return void state.showPoint(star);
  const process = processToCrash(state);
  if (process === null) refuse(state, 'nobodyChosen');
  else state.act({ type: 'crash', process });
}

function cutOff(state: Player): void {
  const process = processToCrash(state);
  if (process === null) return refuse(state, 'nobodyChosen');
  const world = worldAtPlayhead(state);
  const isAway = isCutOff(world, process);
  state.act(isAway ? reconnectActs(world, process, currentTrace(state)) : { type: 'partition', groups: [[process]] });
}

function restart(state: Player): void {
  const process = processToRestart(state);
  if (process === null) refuse(state, 'allUp');
  else state.act({ type: 'start', process });
}

function write(state: Player): void {
  const command = writeCommand(state);
  if (command !== null) return void state.command(command);
  const world = worldAtPlayhead(state);
  const chosen = state.selection?.type === 'process' ? state.selection.id : null;
  if (chosen === null || isRunning(processOf(world, chosen))) refuse(state, 'noWrite');
  else state.tell({ kind: 'error', id: 'refused.notUp', values: { command: nameIn(world, chosen) } });
}

/** The text names the role that such a key means if the user has chosen no process. */
function refuse(state: Player, id: 'nobodyChosen' | 'allUp' | 'noWrite'): void {
  const [role = ''] = Object.keys(state.entry.dialect.roles);
  state.tell({ kind: 'error', id: `refused.${id}`, values: { role } });
}

/** What the act keys do. If nothing can be done, the page says why. */
export const keyActs: Readonly<Record<KeyAct, (state: Player) => void>> = {
  crash,
  cutOff,
  restart,
  write,
  byHand: toggleByHand,
};
