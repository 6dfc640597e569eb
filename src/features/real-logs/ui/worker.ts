import { type ReadLogs, readLogs } from '../model/read-logs';
import { shared } from '../model/sentences';
import { systems } from '../systems';

/** The percentage that is read, or the result. */
export type News = number | ReadLogs;

const chunkBytes = 2 ** 20;
const send = (news: News): void => self.postMessage(news);

self.onmessage = async ({ data: files }: MessageEvent<readonly File[]>) => {
  const total = files.reduce((sum, { size }) => sum + size, 0);
  let done = 0;
  async function* chunksOf(file: File): AsyncGenerator<Uint8Array> {
    for (let start = 0; start < file.size; start += chunkBytes) {
      const chunk = new Uint8Array(await file.slice(start, start + chunkBytes).arrayBuffer());
      yield chunk;
      done += chunk.length;
      send(Math.floor((100 * done) / total));
    }
  }
  const named = files.map((file) => ({ name: file.name, chunks: chunksOf(file) }));
  await readLogs(named, systems).then(send, (error: unknown) => {
    if (!(error instanceof DOMException)) reportError(error);
    send({ ok: false, problem: shared('problem.unreadable') });
  });
};
