import type { Memory } from '../../../../state/page/memory';

/** What the user has typed. It outlives the dialog and the page. */
export interface Draft {
  /** The text for the editor, if the cluster at the playhead has the file `current`. */
  textFor(current: string): string;
  /** A text that has started a cluster belongs only to that cluster. An empty text is no draft. False if storage has refused it. */
  save(text: string, started?: string): boolean;
}

export function draftIn(memory: Memory): Draft {
  // If storage is blocked, the draft still lasts for this visit. Otherwise storage has the newest draft of any tab.
  let known: readonly [text: string | null, started: string | null] | null = null;
  return {
    textFor(current) {
      const [text, started] = known ?? [memory.read('zoo-cfg'), memory.read('zoo-cfg-started')];
      return text && (!started || started === current) ? text : current;
    },
    save(text, started = '') {
      memory.write('zoo-cfg', text);
      memory.write('zoo-cfg-started', started);
      known = memory.read('zoo-cfg') === text ? null : [text, started];
      return known === null;
    },
  };
}
