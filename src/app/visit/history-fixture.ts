/** The history of a browser: its entries, and the one that is shown. */
export function browser() {
  const entries: unknown[] = [null];
  const hashes = [''];
  let at = 0;
  let listen: (event: { state: unknown }) => void = () => undefined;
  const go = (by: number): void => {
    at += by;
    location.hash = hashes[at] ?? '';
    if (at >= 0) listen({ state: entries[at] });
  };
  const location = { pathname: '/', search: '', hash: '' };
  const show = (address?: string): void => {
    if (address !== undefined) location.hash = new URL(address, 'http://localhost').hash;
    hashes[at] = location.hash;
  };
  const history = {
    get state() {
      return entries[at];
    },
    pushState: (state: unknown, _: string, address?: string) => {
      entries.splice(++at, entries.length, state);
      show(address);
    },
    replaceState: (state: unknown, _: string, address?: string) => {
      entries.splice(at, 1, state);
      show(address);
    },
    go,
  };
  const addEventListener = (_: string, listener: typeof listen): void => {
    listen = listener;
  };
  const document = { addEventListener: () => undefined, removeEventListener: () => undefined };
  return { window: { history, location, addEventListener, document } as unknown as Window, go, hasLeft: () => at < 0 };
}
