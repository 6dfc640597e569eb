/** Whether only this computer can open a link. */
export function isLocal(link: string): boolean {
  const { protocol, hostname } = new URL(link);
  return protocol === 'file:' || /^(.+\.)?localhost$|^127\.|^\[::1\]$/.test(hostname);
}
