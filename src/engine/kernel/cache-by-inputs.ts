/**
 * Keeps one result for each object, and computes it again only when one of its other inputs is no longer the same (`===`).
 * `inputs` must name everything that the result depends on besides the object.
 */
export function cacheByInputs<K extends object, V>(): (key: K, inputs: readonly unknown[], compute: () => V) => V {
  const results = new WeakMap<K, { readonly inputs: readonly unknown[]; readonly value: V }>();
  return (key, inputs, compute) => {
    const known = results.get(key);
    if (known !== undefined && areSame(known.inputs, inputs)) return known.value;
    const value = compute();
    results.set(key, { inputs, value });
    return value;
  };
}

function areSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
