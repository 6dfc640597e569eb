const key = 'ensemble.presenter';

/** The id of this tab's talk. It survives a reload, so that the notes window finds the talk again. */
export function sessionOf(storage: () => Pick<Storage, 'getItem' | 'setItem'>): string {
  const fresh = Array.from(crypto.getRandomValues(new Uint8Array(8)), (byte) => byte.toString(16)).join('');
  try {
    const known = storage().getItem(key);
    if (known !== null) return known;
    storage().setItem(key, fresh);
  } catch {
    // Without storage, a reload disconnects the notes window. The speaker can open it again.
  }
  return fresh;
}
