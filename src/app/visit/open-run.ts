import { madeRunOf } from '../../engine/runs/made-run';
import type { Notice } from '../../engine/runs/notice';
import { scenarioLimits } from '../../engine/scenario/limits';
import { readBlob } from '../../engine/text/read-blob';
import { traceLimits } from '../../engine/trace-formats/limits';
import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { isOneFile } from '../../state/page/one-file';
import { playOpened, replaceRun } from '../../state/page/open-and-play';
import { loadProtocols } from '../registry';
import { openInParts } from './open-in-parts';

/** Opens a scenario or a trace on the server of the page. The page's security policy blocks all other servers. */
export async function openFetched(page: PageStore, path: string): Promise<boolean> {
  if (isOneFile()) return refused(page, { id: 'sharing.file.noFetch', values: { name: path } });
  const missing = { id: 'share.notFound', values: { name: path } };
  try {
    const url = new URL(path, window.location.href);
    if (url.origin !== window.location.origin) return refused(page, { id: 'share.otherHost', values: { name: path } });
    const answer = await fetch(url);
    if (!answer.ok) return refused(page, missing);
    const name = lastPart(url.pathname);
    const [size, limit] = [Number(answer.headers.get('content-length') ?? 0), limitFor(name)];
    if (size > limit) return refused(page, { id: 'import.limit.file', values: { size, limit } });
    const read = await readBlob(await answer.blob(), limit);
    if (!read.ok) return refused(page, read.problem);
    return (isScenario(name) ? openScenario : openTrace)(page, read.text, name);
  } catch {
    return refused(page, missing);
  }
}

export async function openScenario(page: PageStore, text: string, fileName: string): Promise<boolean> {
  const { entries } = await loadProtocols(page);
  // It contains the YAML library.
  const { readScenarioInParts } = await import('../../state/player/start/scenario-file');
  const opened = await openInParts(page, {
    carrier: { type: 'scenario', text },
    replay: () => readScenarioInParts({ file: fileName, text }, entries),
    runIn: ({ run }) => run ?? null,
  });
  if (!opened.ok) return refused(page, opened.problem);
  const { scenario, notice, run } = opened.value;
  if (scenario !== null)
    replaceRun(page, (player) => {
      player.getState().open(scenario, run);
      playOpened(player);
    });
  if (notice !== null) currentState(page).tell(notice);
  return scenario !== null;
}

export async function openTrace(page: PageStore, text: string, fileName: string): Promise<boolean> {
  const { entries } = await loadProtocols(page);
  const { readTraceInParts } = await import('../../engine/trace-formats/read-trace');
  const opened = await openInParts(page, {
    carrier: { type: 'trace', text },
    replay: () => readTraceInParts(text, entries),
    runIn: (read) => (read.ok ? read : null),
  });
  if (!opened.ok) return refused(page, opened.problem);
  const read = opened.value;
  if (!read.ok) {
    const { sentence, expected } = read.problem;
    return refused(page, sentence, expected);
  }
  const entry = entries.find(({ protocol }) => protocol.id === read.entry.protocol.id);
  if (entry === undefined) return false;
  const name = fileName.replace(/(\.trace|\.events)?\.jsonl?$/i, '');
  replaceRun(page, (player) => player.getState().show(madeRunOf(read.trace, entry, name), {}));
  currentState(page).tell({
    kind: 'info',
    about: 'confirmation',
    id: 'share.opened',
    values: { name, steps: read.trace.steps.length },
  });
  return true;
}

type Told = Pick<Notice, 'id' | 'values'>;

export const isScenario = (fileName: string): boolean => /\.txt$/i.test(fileName);
const limitFor = (fileName: string): number => (isScenario(fileName) ? scenarioLimits : traceLimits).bytes;

export function refused(page: PageStore, { id, values }: Told, expected: Notice['expected'] = null): false {
  currentState(page).tell({ kind: 'error', id, values, expected });
  return false;
}

const lastPart = (path: string): string => decodeURIComponent(path.slice(path.lastIndexOf('/') + 1));
