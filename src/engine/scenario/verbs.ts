import type { VerbHelp } from '../contract/dialect';
import type { ProtocolEntry } from '../contract/entry';
import { lossesOf } from '../kernel/losses';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';

const help = (form: string, example: string, name: string): VerbHelp => ({
  ...{ form, example, help: `verb-help.${name}` },
});

/** Verbs of every protocol, in the order of the reference page. Dialects add their requests. `fitted` adapts the examples to a cluster. */
export const verbs: readonly VerbHelp[] = [
  help('start PROCESS...', 'start S1 S2', 'start'),
  help('crash PROCESS...', 'crash leader', 'crash'),
  help('die PROCESS...', 'die S1', 'die'),
  help('restart PROCESS...', 'restart S1', 'restart'),
  help('restart PROCESS... with voters PROCESS...', 'restart S1 with voters S1 S2 S3', 'withVoters'),
  help('pause PROCESS...', 'pause S2', 'pause'),
  help('pause PROCESS... for SPAN', 'pause S2 for 2s', 'pauseFor'),
  help('resume PROCESS...', 'resume S2', 'resume'),
  help('wipe PROCESS...', 'wipe S1', 'wipe'),
  help('forget PROCESS NAME', 'forget S1 {loss}', 'forget'),
  help('isolate PROCESS...', 'isolate S1', 'isolate'),
  help('partition PROCESS... / PROCESS...', 'partition S1 S2 / S3 S4 S5', 'partition'),
  help('regroup PROCESS... / PROCESS...', 'regroup S1 / S2 S3', 'regroup'),
  help('cut PROCESS PROCESS', 'cut S1 S3', 'cut'),
  help('cut PROCESS -> PROCESS', 'cut S1 -> S3', 'cutOneWay'),
  help('heal [PROCESS [PROCESS]]', 'heal S1 S3', 'heal'),
  help('drop [all] MESSAGE', 'drop {message} leader -> S2', 'drop'),
  help('delay [all] MESSAGE by SPAN', 'delay {message} leader -> S3 by 50ms', 'delay'),
  help('duplicate [all] MESSAGE', 'duplicate {message} leader -> S2', 'duplicate'),
  help('deliver [all] MESSAGE', 'deliver {message} leader -> S4', 'deliver'),
  help('slow PROCESS FACTOR', 'slow S4 10x', 'slow'),
  help('slow PROCESS PROCESS FACTOR', 'slow S1 S3 10x', 'slowLink'),
  help('slow disk PROCESS FACTOR', 'slow disk S4 10x', 'slowDisk'),
  help('loss PROCESS PROCESS SHARE', 'loss S1 S2 20%', 'loss'),
  help('latency PROCESS PROCESS RANGE', 'latency S1 S3 5ms..9ms', 'latency'),
  help('loss all SHARE', 'loss all 1%', 'lossAll'),
  help('latency all RANGE', 'latency all 5ms..9ms', 'latencyAll'),
  help('skew PROCESS FACTOR', 'skew S1 1.5x', 'skew'),
  help('timer PROCESS NAME in SPAN', 'timer leader {timer} in 0ms', 'timer'),
  help('by hand', 'by hand', 'byHand'),
  help('by itself', 'by itself', 'byItself'),
  help('run SPAN', 'run 50ms', 'run'),
  help('run MILESTONE [PROCESS]', 'run {milestone}', 'runMilestone'),
  help('run settled', 'run settled', 'runSettled'),
  help('run until CONDITION', 'run until leader receives {answer}', 'runUntil'),
  help('note [LANGUAGE] "TEXT"', 'note "Watch the log."', 'note'),
];

/** Expectations of every protocol. Dialects add their own. */
export const expectations: readonly VerbHelp[] = [
  help('PROCESS up | down | paused', 'S1 up', 'expectStatus'),
  help('request NUMBER ok | error CODE | unknown | pending', 'request 1 ok', 'expectRequest'),
  help('invariants hold', 'invariants hold', 'expectInvariants'),
  help('invariant ID holds | broken', 'invariant total-order holds', 'expectInvariant'),
];

export const aliases: Readonly<Record<string, string>> = { kill: 'crash' };

/** Adapts examples to a cluster: its names replace S1 and the blanks, and its first role replaces `leader`. */
export function fitted<P extends ProtocolTypes>({ dialect, protocol }: ProtocolEntry<P>, { processes }: Setup<P>) {
  const names = processes.map(({ name }) => name);
  const [mainRole = names[0] ?? ''] = Object.keys(dialect.roles);
  const samples: Readonly<Record<string, string>> = {
    ...dialect.samples,
    loss: lossesOf(protocol, processes[0]?.kind)[0]?.[0] ?? 'NAME',
  };
  return (verb: VerbHelp): VerbHelp => ({
    ...verb,
    example: verb.example
      .replace(/\{(\w+)\}/g, (_, blank) => samples[blank] ?? '')
      .replace(/\bS(\d)\b/g, (_, number) => names[number - 1] ?? names.at(-1) ?? '')
      .replace(/\bleader\b/, mainRole)
      .replace(/(\b\w+)( \1\b)+/g, '$1'),
  });
}
