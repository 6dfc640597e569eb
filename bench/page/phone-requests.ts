import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createPageServer } from '../../src/cli/page-server';
import { lecturerAddress } from '../../src/features/class/model/addresses';
import { newKey } from '../../src/features/class/model/keys';
import { attachRelay } from '../../src/features/class/relay/relay';
import { usualPhoneWindow } from '../../src/ui/layout/designs';
import { startBrowser } from './served';

/** What a new phone requests of the built page until it shows a question with its picture, and the network is quiet. */
export async function phoneRequests(dist: string): Promise<readonly string[]> {
  const browser = await startBrowser();
  const server = createPageServer(dist);
  const stopRelay = attachRelay(server);
  try {
    await once(server.listen({ host: '127.0.0.1', port: 0 }), 'listening');
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    // Over plain http, a phone has no service worker.
    const options = { serviceWorkers: 'block', reducedMotion: 'reduce' } as const;
    const projector = await browser.newPage(options);
    await projector.goto(lecturerAddress(address, newKey()));
    const link = await projector.getByTestId('qr-code').getAttribute('data-link');
    await projector.goto(`${address}#lesson=figure-8&stop=4`);
    await projector.getByTestId('lesson-present').dispatchEvent('click');
    await projector.getByTestId('qr-code').waitFor();
    const phone = await browser.newPage({ ...options, viewport: usualPhoneWindow });
    const paths = new Set<string>();
    phone.on('request', (request) => paths.add(new URL(request.url()).pathname));
    await phone.goto(link ?? '');
    for (const key of ['PageDown', 'End']) await projector.keyboard.press(key);
    await phone.getByTestId('stop-picture').waitFor();
    for (let seen = 0; seen < paths.size;) {
      seen = paths.size;
      await phone.waitForTimeout(2000);
    }
    return [...paths];
  } finally {
    await browser.close();
    stopRelay();
    server.close().closeAllConnections();
  }
}
