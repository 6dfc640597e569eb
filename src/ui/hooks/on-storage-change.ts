/** Calls back whenever another tab might have changed the storage. A page that the browser has frozen misses the events of storage. */
export function onStorageChange(window: Window, callback: () => void): void {
  for (const type of ['storage', 'pageshow', 'focus']) window.addEventListener(type, callback);
}
