/** Downloads a file through the browser. */
export function saveFile(name: string, blob: Blob): void {
  const address = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  // Some browsers start to read the file only later.
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
