/** A different name for each file: with as few folders as possible, or with a number if the paths are equal. */
export function shortNames(paths: readonly string[]): readonly string[] {
  const tailOf = (path: string, parts: number): string => path.split('/').slice(-parts).join('/');
  return paths.map((path, i) => {
    let parts = 1;
    while (paths.some((other) => other !== path && tailOf(other, parts) === tailOf(path, parts))) parts++;
    const earlier = paths.slice(0, i).filter((other) => other === path).length;
    return tailOf(path, parts) + (earlier > 0 ? ` (${earlier + 1})` : '');
  });
}
