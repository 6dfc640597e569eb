import { type RefObject, useState } from 'react';
import type { TreeServer, ZnodeChange, Znodes, ZnodeTree } from '../../../../engine/contract/znodes';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { last } from '../../../../engine/kernel/vector';
import { worldAtPlayhead } from '../../../../engine/runs/selectors';
import { usePlayerStore, useThrottledPlayer } from '../../../../state/player/use-player';
import { type Answer, answerTo, pathOfChild } from './answer';

/** What the user is typing into a row, or has sent from there. */
export interface Edit extends Pick<ZnodeChange, 'verb' | 'data'> {
  /** The path of that row. */
  readonly row: string;
  readonly name: string;
  readonly sent: { readonly path: string; readonly request: unknown } | null;
  /** Why the form has not sent its path. */
  readonly complaint: Sentence | null;
}

export interface Editor {
  readonly edit: Edit | null;
  readonly answer: Answer | null;
  readonly running: readonly TreeServer[];
  /** The chosen one while it runs, or else the reference. */
  readonly server: TreeServer | undefined;
  begin(verb: Edit['verb'], row: string): void;
  type(fields: Partial<Pick<Edit, 'name' | 'data'>>): void;
  chooseServer(id: ProcessId): void;
  send(): void;
  close(): void;
}

/** One change of the tree at a time. Its answer is read from the run, so it follows the playhead and Undo. */
export function useEditor(znodes: Znodes, tree: ZnodeTree, frame: RefObject<HTMLElement | null>): Editor {
  const player = usePlayerStore();
  const [edit, setEdit] = useState<Edit | null>(null);
  const [wanted, chooseServer] = useState<ProcessId | null>(null);
  const asked = useThrottledPlayer((state) => {
    const newest = last(worldAtPlayhead(state).requests);
    return edit?.sent && newest?.request === edit.sent.request ? newest : undefined;
  });
  const running = tree.servers.filter(({ isDown }) => !isDown);
  const server = running.find(({ id }) => id === wanted) ?? running.find(({ id }) => id === tree.reference.id);
  const target = tree.servers.find(({ id }) => id === asked?.target)?.name ?? '';
  const answer =
    asked && edit?.sent ? answerTo(asked, { verb: edit.verb, path: edit.sent.path }, target, znodes) : null;
  const leaveForm = (next: Edit | null): void => {
    setEdit(next);
    frame.current?.focus({ preventScroll: true });
  };
  return {
    edit: edit?.sent && answer === null ? null : edit,
    answer: edit?.complaint ? { says: edit.complaint, isError: true } : answer,
    running,
    server,
    chooseServer,
    begin(verb, row) {
      const data = verb === 'set' ? (tree.znodeAt(row).reference.data ?? '') : '';
      setEdit({ verb, row, name: '', data, sent: null, complaint: null });
    },
    type: (fields) => setEdit(edit && { ...edit, ...fields }),
    send() {
      if (edit === null || server === undefined) return;
      const { verb, row, name, data } = edit;
      const path = verb === 'create' ? pathOfChild(row, name) : row;
      const complaint = znodes.checkPath(path);
      if (complaint !== null) return setEdit({ ...edit, sent: null, complaint });
      const request = znodes.requestFor({ verb, path, data });
      // The verbs of a selected card would hold the clock.
      if (!player.getState().isWorkbench) player.getState().select(null);
      if (player.getState().act({ type: 'request', process: server.id, request }))
        leaveForm({ ...edit, sent: { path, request }, complaint: null });
    },
    close: () => leaveForm(null),
  };
}
