import { useEffect, useState } from 'react';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { failed, makeFile, type Source } from './make-file';
import type { ExportSettings } from './settings';

interface Preview {
  /** Of the SVG file. */
  readonly address?: string;
  readonly problem?: Sentence;
}

/** Typing the number of a step must not draw a picture for each digit. */
const pauseMs = 120;

/** The file that these settings give. Until it is ready, the one before stays. */
export function usePreview(source: () => Source, settings: ExportSettings): Preview & { readonly isStale: boolean } {
  const [shown, show] = useState<Preview & { readonly settings?: ExportSettings }>({});
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const timer = setTimeout(async () => {
      const made = await makeFile('svg', settings, source(), { signal, report: () => {} }).catch(failed);
      if (signal.aborted) return;
      show(
        'problem' in made ? { settings, problem: made.problem } : { settings, address: URL.createObjectURL(made.blob) },
      );
    }, pauseMs);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [source, settings]);
  const { address } = shown;
  useEffect(() => (address === undefined ? undefined : () => URL.revokeObjectURL(address)), [address]);
  return { ...shown, isStale: shown.settings !== settings };
}
