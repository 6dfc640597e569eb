import type { Translate } from '../engine/i18n/translator';
import { isByHand } from '../engine/kernel/by-hand';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import type { Performance } from '../engine/scenario/play';

/** The page plays on after the last command, but the command line stops there. Expectations that hold show that this is on purpose. */
export function earlyEndNote(
  { trace, scenes, failedExpectations }: Performance<ProtocolTypes>,
  words: Translate,
): readonly string[] {
  const last = scenes.findLast(
    ({ command: { verb } }) => verb !== 'note' && (verb !== 'expect' || failedExpectations.length === 0),
  );
  if (last?.outcome.type !== 'done' || last.command.verb === 'run' || isByHand(trace.head.world)) return [];
  const { file, line } = last.command.place;
  return [words('cli.endsEarly', { file, line })];
}
