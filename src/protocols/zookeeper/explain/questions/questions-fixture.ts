import type { Finding, Question, Subject } from '../../../../engine/contract/describe';
import { processId } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import type { World } from '../../../../engine/kernel/world';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { serverIn } from '../../test/run-fixture';
import { contextOf } from '../ensemble';
import { answer, questions } from './questions';

export const server = (sid: number): Subject => ({ type: 'process', id: processId(sid) });
export const whole: Subject = { type: 'whole' };

export function contextIn(world: World<ZooKeeper>, sid: number): ServerContext {
  const context = contextOf(serverIn(world, sid));
  if (context === null) throw new Error(`S${sid} is down`);
  return context;
}

/** The world after a step, with the questions about one subject. */
export interface Situation {
  readonly index: number;
  readonly world: World<ZooKeeper>;
  readonly asked: readonly Question[];
  /** The answer to a kind of question. Null if there is no such question here. */
  answerTo(kind: string): readonly Finding[] | null;
}

export function situationAt(trace: Trace<ZooKeeper>, index: number, about: Subject): Situation {
  const world = worldAt(trace, index);
  const asked = questions(trace, world, about);
  return {
    ...{ index, world, asked },
    answerTo: (kind) => {
      const question = asked.find((each) => each.kind === kind);
      return question === undefined ? null : answer(trace, world, question);
    },
  };
}

export const situationNow = (trace: Trace<ZooKeeper>, about: Subject): Situation =>
  situationAt(trace, trace.steps.length - 1, about);

/** Every step at which a kind of question is asked, with its answer. */
export function answersAlong(trace: Trace<ZooKeeper>, about: Subject, kind: string, from = 0) {
  return Array.from({ length: trace.steps.length - from }, (_, i) => situationAt(trace, from + i, about)).flatMap(
    ({ index, world, answerTo }) => {
      const findings = answerTo(kind);
      return findings === null ? [] : [{ index, world, findings }];
    },
  );
}

/** The ids of findings, without the common prefix. */
export const idsOf = (findings: readonly Finding[] | null): readonly string[] =>
  (findings ?? []).map(({ sentence }) => sentence.id.replace(/^zookeeper\.(question\.|story\.because\.)?/, ''));

export function the(findings: readonly Finding[] | null, id: string): Finding {
  const found = findings?.find(({ sentence }) => sentence.id === `zookeeper.question.${id}`);
  if (found === undefined) throw new Error(`no finding ${id} among ${idsOf(findings).join(' ')}`);
  return found;
}
