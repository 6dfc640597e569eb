import { madeRunOf } from '../../engine/runs/made-run';
import type { Notice } from '../../engine/runs/notice';
import { scenarioLimits } from '../../engine/scenario/limits';
import { type ReadBlob, readBlob } from '../../engine/text/read-blob';
import { traceLimits } from '../../engine/trace-formats/limits';
import { droppedFiles, isPdf, isPicture, needsExport } from '../../features/lecture/ui/dropped-files';
import { openAsLogs } from '../../features/real-logs/ui/log-files';
import { packages } from '../../protocols/packages';
import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { openAndPlay, replaceRun } from '../../state/page/open-and-play';
import { openTool } from '../../state/page/open-link';
import { factsOf } from '../../state/page/routes';
import { codeRefused, withConsent } from '../own-rule/guard-code';
import { loadProtocols } from '../registry';
import { withPassingNotice } from './file-notice';

/** Shows the run of a trace file, or plays a scenario. If the file has a mistake, the page reports it and keeps the current run. Only logs, lectures and the study mode take several files. */
export const openFile = (page: PageStore, file: File, ...more: readonly File[]): Promise<boolean> =>
  withPassingNotice(page, () => openByKind(page, file, more));

async function openByKind(page: PageStore, file: File, more: readonly File[]): Promise<boolean> {
  if (factsOf(page.getState().where.route).frame === 'study') return openInStudy(page, [file, ...more]);
  if (openInEditor(page, [file, ...more])) return true;
  if (openAsSlides(page, [file, ...more])) return true;
  if (await openAsLectureZip(page, file)) return true;
  const history = more.length === 0 ? await historyIn(page, file) : null;
  if (history?.ok) page.getState().navigate({ screen: 'history', text: history.text });
  if (history) return history.ok || refused(page, history.problem);
  if (await openAsLogs(page, [file, ...more])) return true;
  return readBlob(file, limitFor(file.name)).then(
    async (read) => {
      if (!read.ok) return refused(page, read.problem);
      return (await openInTool(page, read.text, file.name)) || openText(page, read.text, file.name);
    },
    () => refused(page, { id: 'share.unreadable', values: { name: file.name } }),
  );
}

/** The same for a file on the server of the page. The page's security policy blocks all other servers. */
export async function openFetched(page: PageStore, path: string): Promise<boolean> {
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
    return read.ok ? openText(page, read.text, name) : refused(page, read.problem);
  } catch {
    return refused(page, missing);
  }
}

/** A lecture does not open as a link, because the address would then contain its comments. */
function openInEditor(page: PageStore, files: readonly File[]): boolean {
  const { screen } = page.getState().where.route;
  const lecture = files.find(({ name }) => isLecture(name)) ?? null;
  const pictures = files.filter(isPicture);
  if (screen === 'logs' || (lecture === null && (screen !== 'edit' || pictures.length === 0))) return false;
  if (lecture !== null) page.getState().navigate({ screen: 'teach' });
  droppedFiles.setState(lecture === null ? { pictures } : { lecture: { file: lecture, beside: files } });
  return true;
}

/** An open lecture takes them. Anywhere else they begin a new one. */
function openAsSlides(page: PageStore, files: readonly File[]): boolean {
  const slides = files.find(isPdf) ?? files.find(needsExport);
  if (slides === undefined || page.getState().where.route.screen === 'logs') return false;
  if (!droppedFiles.getState().takesSlides) page.getState().navigate({ screen: 'teach' });
  droppedFiles.setState({ slides });
  return true;
}

async function openInStudy(page: PageStore, files: readonly File[]): Promise<boolean> {
  const [{ loadStudy }, { openData }] = await Promise.all([
    import('../study'),
    import('../../features/practice/ui/files'),
  ]);
  await openData(await loadStudy(page), files);
  return true;
}

async function openAsLectureZip(page: PageStore, file: File): Promise<boolean> {
  if (!/\.zip$/i.test(file.name) || page.getState().where.route.screen === 'logs') return false;
  const { isLectureZip } = await import('../../features/lecture/ui/lecture-file');
  if (!(await isLectureZip(file))) return false;
  page.getState().navigate({ screen: 'teach' });
  droppedFiles.setState({ lecture: { file, beside: [] } });
  return true;
}

/** Null leaves the file to the other readers, which also report one that cannot be read. */
async function historyIn(page: PageStore, file: File): Promise<ReadBlob | null> {
  const { screen } = page.getState().where.route;
  if (screen === 'logs') return null;
  return import('../../features/history/ui/history-file')
    .then(({ readHistoryFile }) => readHistoryFile(file, screen === 'history'))
    .catch(() => null);
}

/** Whether a protocol knows this kind of file, such as a configuration. Then its tool shows the file. */
async function openInTool(page: PageStore, text: string, fileName: string): Promise<boolean> {
  const opens = packages.find((each) => each.opens?.fits(fileName, text))?.opens;
  if (opens === undefined) return false;
  const [{ takeFile }] = await Promise.all([opens.load(), loadProtocols(page)]);
  openTool(page, { id: takeFile(text) });
  return true;
}

async function openText(page: PageStore, text: string, fileName: string): Promise<boolean> {
  const { entries } = await loadProtocols(page);
  if (isScenario(fileName)) {
    // It contains the YAML library.
    const { readScenarioFile } = await import('../../state/player/start/scenario-file');
    const opened = await withConsent(page, { type: 'scenario', text }, () =>
      readScenarioFile({ file: fileName, text }, entries),
    );
    if (opened === null) return refused(page, codeRefused);
    const { scenario, notice } = opened;
    if (scenario !== null) openAndPlay(page, scenario);
    if (notice !== null) currentState(page).tell(notice);
    return scenario !== null;
  }
  const { readTrace } = await import('../../engine/trace-formats/read-trace');
  const read = await withConsent(page, { type: 'trace', text }, () => readTrace(text, entries));
  if (read === null) return refused(page, codeRefused);
  if (!read.ok) {
    const { sentence, expected } = read.problem;
    return refused(page, sentence, expected);
  }
  const entry = entries.find(({ protocol }) => protocol.id === read.entry.protocol.id);
  if (entry === undefined) return false;
  const name = fileName.replace(/(\.trace|\.events)?\.jsonl?$/i, '');
  replaceRun(page, (player) => player.getState().show(madeRunOf(read.trace, entry, name), {}));
  currentState(page).tell({ kind: 'info', id: 'share.opened', values: { name, steps: read.trace.steps.length } });
  return true;
}

type Told = Pick<Notice, 'id' | 'values'>;

const isScenario = (fileName: string): boolean => /\.txt$/i.test(fileName);
const isLecture = (fileName: string): boolean => /\.(md|markdown)$/i.test(fileName);
const limitFor = (fileName: string): number => (isScenario(fileName) ? scenarioLimits : traceLimits).bytes;

function refused(page: PageStore, { id, values }: Told, expected: Notice['expected'] = null): false {
  currentState(page).tell({ kind: 'error', id, values, expected });
  return false;
}

const lastPart = (path: string): string => decodeURIComponent(path.slice(path.lastIndexOf('/') + 1));
