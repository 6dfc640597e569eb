import { once } from 'node:events';
import { Agent, get } from 'node:http';

/** Requests these files as a new phone does over plain http: with gzip, on six connections. Returns the bytes of their bodies. */
export async function loadPage(port: number, paths: readonly string[]): Promise<number> {
  const agent = new Agent({ keepAlive: true });
  const waiting = paths.values();
  let bytes = 0;
  async function loadInTurn(): Promise<void> {
    for (const path of waiting) {
      const request = get({ host: '127.0.0.1', port, path, agent, headers: { 'accept-encoding': 'gzip, deflate' } });
      const [response] = await once(request, 'response');
      if (response.statusCode !== 200) throw new Error(`${path} has the status ${response.statusCode}`);
      for await (const piece of response) bytes += piece.length;
    }
  }
  await Promise.all(Array.from({ length: 6 }, loadInTurn));
  agent.destroy();
  return bytes;
}
