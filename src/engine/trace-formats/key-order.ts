import { ownValue } from '../kernel/own-value';
import { isData } from './is-data';

/** The same data with its keys in the order of `model`. Keys that the model lacks come last. */
export function inOrderOf(model: unknown, data: unknown): unknown {
  if (Array.isArray(data)) return Array.isArray(model) ? data.map((item, i) => inOrderOf(model[i], item)) : data;
  if (!isData(data) || !isData(model)) return data;
  const keys = new Set([...Object.keys(model).filter((key) => Object.hasOwn(data, key)), ...Object.keys(data)]);
  return Object.fromEntries([...keys].map((key) => [key, inOrderOf(ownValue(model, key), data[key])]));
}
