import type { ProtocolEntry } from '../contract/entry';
import type { Goal } from '../contract/model';
import type { ProtocolTypes } from '../kernel/protocol';
import { revisionOf } from '../kernel/revision';
import { repeat } from '../kernel/run';
import type { Recipe } from '../kernel/trace';
import { toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import { asRead, frontMatterText } from '../runs/front-matter-text';
import type { Parts } from '../scenario/parts';
import { type StepNote, writeActs } from '../scenario/write-acts';

/** A run that the checker has found, as a scenario. Its last lines expect what was found. */
export function foundParts(
  entry: ProtocolEntry,
  trace: AnyTrace,
  title: unknown,
  goal: Pick<Goal<ProtocolTypes>, 'expectations' | 'expectedAlong'> | null,
  notes: readonly StepNote[] = [],
): Parts {
  const broken = toArray(trace.violations).map(({ invariant }) => `invariant ${invariant} broken`);
  const reached = goal?.expectations?.(trace.head.world) ?? [];
  const lines = writeActs(trace, entry, goal === null ? ['broken'] : [], {
    notes,
    expected: goal?.expectedAlong?.(trace) ?? [],
  });
  const fields = {
    title,
    protocol: entry.protocol.id,
    revision: revisionOf(trace.setup),
    ...entry.dialect.writeSetup(trace.setup),
  };
  const expectations = [...reached, ...broken].map((each) => `expect ${each}`);
  return { fields: asRead(fields), firstLine: 1, lines: [...lines, ...expectations] };
}

/** The same scenario as the text of a file. */
export function foundText(
  entry: ProtocolEntry,
  recipe: Recipe<ProtocolTypes>,
  title: unknown,
  goal: Parameters<typeof foundParts>[3],
): string {
  const { fields, lines } = foundParts(entry, repeat(entry.protocol, recipe), title, goal);
  return `${frontMatterText(fields)}${lines.join('\n')}\n`;
}
