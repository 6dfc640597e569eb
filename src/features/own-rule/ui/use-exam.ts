import { useEffect, useRef, useState } from 'react';
import type { Code } from '../../../engine/kernel/code';
import type { Carrier } from '../../../engine/lessons/carrier';
import { admit, startExam } from '../client';
import type { Report, Result } from '../order';

export type Running = Extract<Report, { readonly type: 'progress' }> | { readonly type: 'starting' };

interface Examining {
  readonly running: Running | null;
  /** Only a click may call it. After a verdict, the page can run that code. */
  start(code: Code, carrier: Carrier | null, onResult: (result: Result) => void): void;
  cancel(): void;
}

export function useExam(): Examining {
  const [running, setRunning] = useState<Running | null>(null);
  const stop = useRef(() => {});
  useEffect(() => () => stop.current(), []);
  return {
    running,
    start(code, carrier, onResult) {
      stop.current();
      setRunning({ type: 'starting' });
      const end = (result: Result): void => {
        setRunning(null);
        onResult(result);
      };
      stop.current = startExam(code, carrier, (report) => {
        if (report.type === 'progress') setRunning(report);
        else if (report.type === 'verdict')
          admit(code).then(
            () => end(report),
            () => end({ type: 'unavailable' }),
          );
        else end(report);
      });
    },
    cancel() {
      stop.current();
      setRunning(null);
    },
  };
}
