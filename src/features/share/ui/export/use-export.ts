import { useEffect, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Sentence } from '../../../../engine/kernel/describe';
import { currentState } from '../../../../state/page/current-run';
import { usePageStore } from '../../../../state/page/use-page';
import { copyText } from '../../../../ui/copy-text';
import { saveFile } from '../../../../ui/files/save-file';
import type { ExportKind } from './kinds';
import { type Made, makeFile, refused, type Source } from './make-file';
import type { ExportSettings } from './settings';

/** The current export and its progress, or the result of the last one. */
export type ExportState =
  | { readonly type: 'busy'; readonly kind: ExportKind; readonly share: number }
  | { readonly type: 'idle' | 'done' | 'failed'; readonly said: readonly Sentence[] };

export type Use = 'download' | 'copy';

export interface Exporter {
  readonly state: ExportState;
  make(kind: ExportKind, use: Use): void;
  cancel(): void;
}

/** Exports one file at a time. Closing the dialog cancels the export. */
export function useExport(link: Source['link'], settings: ExportSettings): Exporter {
  const t = useWords();
  const page = usePageStore();
  const [state, setState] = useState<ExportState>(saying('idle', 'idle'));
  const current = useRef<AbortController | null>(null);
  useEffect(() => () => current.current?.abort(), []);

  const make = async (kind: ExportKind, use: Use): Promise<void> => {
    if (current.current !== null) return;
    const controller = new AbortController();
    const { signal } = controller;
    current.current = controller;
    const report = (share: number): void => setState({ type: 'busy', kind, share });
    report(0);
    const source = { state: currentState(page), where: page.getState().where, t, link };
    // Every error becomes a message, whether the browser or our code caused it.
    const making = makeFile(kind, settings, source, { report, signal }).catch((error: unknown) =>
      refused('failed', { reason: error instanceof Error ? error.message : String(error) }),
    );
    const copying = use === 'copy' ? copied(making) : null;
    const made = await making;
    current.current = null;
    if (signal.aborted) setState(saying('done', 'cancelled'));
    else if ('problem' in made) setState({ type: 'failed', said: [made.problem] });
    else setState(await (copying ?? downloaded(made)));
  };
  return { state, make, cancel: () => current.current?.abort() };
}

const saying = (type: 'idle' | 'done' | 'failed', key: string): ExportState => ({
  type,
  said: [{ id: `export.${key}`, values: {} }],
});

function downloaded({ name, blob, said = [] }: Exclude<Made, { readonly problem: Sentence }>): ExportState {
  saveFile(name, blob);
  const size = blob.size < 1_000_000 ? 'saved.kilobytes' : 'saved.megabytes';
  const amount = blob.size < 1_000_000 ? Math.ceil(blob.size / 1000) : (blob.size / 1_000_000).toFixed(1);
  return { type: 'done', said: [{ id: `export.${size}`, values: { name, amount } }, ...said] };
}

/** Begins at once, during the click. If no file comes, the clipboard stays as it is. */
const copied = (making: Promise<Made>): Promise<ExportState> =>
  copyText(making.then((made) => ('problem' in made ? Promise.reject(made.problem) : made.blob.text()))).then(
    () => saying('done', 'copied'),
    () => saying('failed', 'problem.copy'),
  );
