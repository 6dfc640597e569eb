import type { Account, Cluster, Finding, Said } from './account';
import type { AlarmRules, Series } from './alarm-rules';
import type { Message } from './clocks';
import type { Log } from './log';

/** What Ensemble must know to read the logs of one product. */
export interface System<F extends Fact = Fact> {
  /** Its name in the JSON. */
  readonly name: string;
  /** The name of its folder, of its catalogue and of its observed protocol. */
  readonly catalogue: string;
  /** The address of its `index.ts`. In Node, its texts are read from that folder. */
  readonly home: string;
  /** How long a message flies on the stage. The logs show only when it arrived. */
  readonly latencyMs: number;
  readonly rules: readonly LineRule<F>[];
  /** What a process logs first, some lines before its start. */
  readonly opening: RegExp;
  readonly alarms: AlarmRules<F>;
  /** The id of the lesson that explains why a server must keep its disk. */
  readonly rollbackLesson: string;
  /** The name of a server that only alarms mention. */
  nameOf(id: string): string;
  /** The id of the server that wrote this line, if the line has it. */
  idIn(line: string): string | null;
  /** The reason in the line after one whose rule `hasCause`. */
  causeIn?(line: string): string | null;
  /** Leaves out the events that say nothing about the cluster. They come log by log. */
  relevant?(events: readonly Event<F>[]): readonly Event<F>[];
  /** The ends of the messages that bound the offsets of the clocks. */
  messages(log: Log<F>): readonly Message[];
  /** Draws all conclusions. The times of `log` are on one clock. */
  account(log: Log<F>): Account;
  /** Diagnoses the alarms that the account leaves open. These findings can name a host, so they never enter the history. */
  diagnose(open: readonly Series[], account: Account, log: Log<F>): readonly Finding[];
  /** Names the refused connections among the alarms that have passed, if there are many. Its kind is `refusing` if they may go on. */
  refusalsIn?(passed: readonly Series[], log: Log<F>): Said | null;
  /** The text of a scenario with these servers and disks. */
  continued(cluster: Cluster): string;
}

/** What a line says. The reader itself adds the kind `end`, for the last line of a log and the last one before a start. */
export interface Fact {
  readonly kind: string;
  /** How long something took. Repeats that differ only in this are folded, and the largest stays. */
  readonly tookMs?: number;
}

export interface LineRule<F extends Fact> {
  /** Every such line contains this text. The shortest one of all rules decides how fast other lines are skipped. */
  readonly words: string;
  /** Null if the line is another one after all. `rest` begins after the words. */
  read(rest: string, line: string): F | null;
  /** It can be logged endlessly, so repeats are folded into one event. */
  readonly repeats?: true;
  /** The role of the server changes. No repeat is folded across this line. */
  readonly isTurn?: true;
  /** The process starts, perhaps with another id. */
  readonly isStart?: true;
  /** The next line says why. */
  readonly hasCause?: true;
  /** It is part of a stack trace, and has the time of the event before it. */
  readonly isBare?: true;
  /** It means something without any time stamp. */
  readonly isTimeless?: true;
  /** Other programs log it too, so it does not show whose log this is. */
  readonly isWeak?: true;
}

/** Hides the facts of a system from code that works with every system. */
export const systemOf = <F extends Fact>(system: System<F>): System => system as unknown as System;

/** A line with its neighbours. */
export interface Quote {
  /** Unique among all files. A proof is a list of these numbers. */
  readonly id: number;
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  readonly text: string;
  readonly before: string | null;
  readonly after: string | null;
}

/** A fact, who logged it, and when. */
export type Event<F extends Fact = Fact> = F & {
  /** The id of a server. It begins with `?` if the log does not say it, and is `mixed` if the line can be from any server. */
  readonly by: string;
  /** The number of its log. A file can contain several. */
  readonly part: number;
  readonly at: number;
  /** The time of the last of `count` repeats. */
  readonly until: number;
  readonly count: number;
  /** Its stamp has only whole seconds. */
  readonly isCoarse: boolean;
  readonly cause: string | null;
  /** Its line, and the one with the cause. */
  readonly quotes: readonly Quote[];
};

export const mixed = '?';
export const isNamed = (by: string): boolean => !by.startsWith(mixed);
