import type { JSX } from 'react';
import type { OwnVerb } from '../../../engine/contract/verb-form';
import { useWords } from '../../../engine/i18n/use-words';
import { addServer, newServerIn, removeServer } from '../../../state/page/change-members';
import { usePlayerStore } from '../../../state/player/use-player';

interface OwnItemsProps {
  readonly verbs: readonly OwnVerb[];
  perform(command: string, name: string): void;
  close(): void;
}

/** What the protocol itself offers in the menu of a process, and the item that adds a server. */
export function OwnItems({ verbs, perform, close }: OwnItemsProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const server = newServerIn(player.getState());
  const choose = ({ command, did, removes }: OwnVerb): void => {
    if (removes === undefined) return perform(command, t(did));
    close();
    player.getState().select(null);
    removeServer(player, command, removes);
  };
  const add = (): void => {
    close();
    addServer(player);
  };
  return (
    <>
      {verbs.map((verb) => (
        <button key={verb.command} type="button" onClick={() => choose(verb)} data-menu-item={verb.says.id}>
          {t(verb.says)}
          <code aria-hidden="true">{verb.command}</code>
        </button>
      ))}
      {server && (
        <button type="button" onClick={add} data-menu-item="add-server">
          {t(server.says)}
          <code aria-hidden="true">{server.command}</code>
        </button>
      )}
    </>
  );
}
