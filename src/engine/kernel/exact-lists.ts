// Copies of short lists, for the code that every step runs. In V8, `concat`, `with` and a spread take several times as
// long, and `push` and a spread reserve room for growth, which a trace would then keep.

/** The same as `[...elements, element]`. */
export function withOneMore<T>(elements: readonly T[], element: T): readonly T[] {
  const copy = new Array<T>(elements.length + 1);
  for (let i = 0; i < elements.length; i++) copy[i] = elements[i] as T;
  copy[elements.length] = element;
  return copy;
}

/** The same as `[...first, ...second]`. */
export function joined<T>(first: readonly T[], second: readonly T[]): readonly T[] {
  const copy = new Array<T>(first.length + second.length);
  for (let i = 0; i < first.length; i++) copy[i] = first[i] as T;
  for (let i = 0; i < second.length; i++) copy[first.length + i] = second[i] as T;
  return copy;
}

/** The same as `elements.with(index, element)`, for an index from 0. */
export function replaced<T>(elements: readonly T[], index: number, element: T): readonly T[] {
  const copy = elements.slice();
  copy[index] = element;
  return copy;
}
