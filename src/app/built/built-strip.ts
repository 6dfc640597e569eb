import type { Registry, ScenarioSource } from '../../engine/runs/registry';
import { drawStrip, type Strip } from '../../ui/views/time/strip';

const drawn = new WeakMap<ScenarioSource, Strip | null>();

/** One picture serves both languages, whose times of reading hardly differ at this size. */
export function builtStrip(source: ScenarioSource, registry: Registry): Strip | null {
  const drawing = drawStrip(source, registry, 'en');
  while (!drawn.has(source)) {
    const { done, value } = drawing.next();
    if (done) drawn.set(source, value);
  }
  return drawn.get(source) ?? null;
}
