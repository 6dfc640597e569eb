import type { JsonData } from './read-json';

export const isData = (value: unknown): value is JsonData =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
