import type { Finding, Question } from '../checker/check';
import type { Decided } from '../checker/decided';
import type { Progress } from '../checker/search';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Recipe } from '../kernel/trace';

/** A search for the worker. After `seconds` it stops, and tries random runs for `walkSeconds`. */
export type Job = { readonly protocol: string; readonly seconds: number; readonly walkSeconds: number } & (
  | { readonly type: 'check'; readonly question: Question }
  | { readonly type: 'decide'; readonly run: Recipe<ProtocolTypes> }
);

export type Report =
  | { readonly type: 'progress'; readonly progress: Progress }
  | { readonly type: 'finding'; readonly finding: Finding }
  | { readonly type: 'decision'; readonly decided: Decided }
  | { readonly type: 'failure'; readonly message: string };

/** Starts a job. The returned function cancels it. */
export type StartJob = (job: Job, report: (report: Report) => void) => () => void;

/** The time of a search that the user waits for. */
export const patience = { seconds: 30, walkSeconds: 10 } as const;
/** “When was it decided?” takes several searches, and has no answer unless all of them end. */
export const longPatience = { seconds: 60 } as const;
/** The time of one that must not hold up anything else. */
export const glance = { seconds: 2, walkSeconds: 0 } as const;
