import type { ProcessId } from '../../../../engine/kernel/ids';
import { joinedClients } from '../../../../engine/runs/joined-clients';
import { worldAtPlayhead } from '../../../../engine/runs/selectors';
import type { PlayerState, PlayerStore } from '../../../../state/player/contract';
import type { TerminalState } from '../../../panels/terminal';

interface UserStore {
  getState(): TerminalState;
  setState(changes: Pick<TerminalState, 'user'>): void;
}

const isRunningClient = (state: PlayerState, client: ProcessId): boolean =>
  joinedClients(worldAtPlayhead(state)).some(({ id, status }) => id === client && status === 'up');

/** The console turns to a running client that the user selects. If the next act stops that client, the click was for that, and it turns back. */
export function followSelection(player: PlayerStore, store: UserStore): void {
  let turn: { readonly from: ProcessId | null; readonly to: ProcessId } | null = null;
  const follow = (state: PlayerState): void => {
    const { selection } = state;
    const { user } = store.getState();
    if (selection?.type !== 'process' || selection.id === user || !isRunningClient(state, selection.id)) return;
    turn = { from: user, to: selection.id };
    store.setState({ user: selection.id });
  };
  follow(player.getState());
  player.subscribe((now, before) => {
    if (turn !== null && now.undoable !== before.undoable) {
      if (store.getState().user === turn.to && !isRunningClient(now, turn.to)) store.setState({ user: turn.from });
      turn = null;
    }
    if (now.selection !== before.selection) follow(now);
  });
}
