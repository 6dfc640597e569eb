/**
 * Puts a text on the clipboard, or rejects. Call it during the click, even if the text comes later: WebKit allows it only then.
 */
export async function copyText(text: string | Promise<string>): Promise<void> {
  // Over plain http, browsers have no `clipboard`.
  const { clipboard }: Partial<Navigator> = navigator;
  if (clipboard === undefined) return copyFromField(await text);
  if (typeof text === 'string' || !('ClipboardItem' in window)) return clipboard.writeText(await text);
  const blob = text.then((whole) => new Blob([whole], { type: 'text/plain' }));
  return clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
}

function copyFromField(text: string): void {
  const focused = document.activeElement;
  const field = document.createElement('textarea');
  field.className = 'visually-hidden';
  field.readOnly = true;
  field.value = text;
  // Nothing outside a modal dialog can be selected.
  (document.querySelector(':modal') ?? document.body).append(field);
  field.focus({ preventScroll: true });
  field.setSelectionRange(0, field.value.length);
  const isCopied = document.execCommand('copy');
  field.remove();
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  if (!isCopied) throw new Error('the browser does not allow copying');
}
