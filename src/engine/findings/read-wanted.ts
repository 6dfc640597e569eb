import type { VerbHelp } from '../contract/dialect';
import type { ProtocolEntry } from '../contract/entry';
import type { Model } from '../contract/model';
import type { Wanted } from '../contract/reach';
import type { Translate } from '../i18n/translator';
import type { ProtocolTypes } from '../kernel/protocol';
import { begin } from '../kernel/run';
import type { Setup } from '../kernel/world';
import { readCommand } from '../scenario/script';
import { problemText } from '../scenario/transcript';

/** A protocol, its model, and the cluster that the goals are about. */
export interface GoalContext {
  readonly entry: ProtocolEntry;
  readonly model: Model;
  readonly setup: Setup<ProtocolTypes>;
}

export type ReadWanted =
  { readonly ok: true; readonly wanted: readonly Wanted[] } | { readonly ok: false; readonly mistake: string };

/** Reads goals in the words of `expect`, or says what is wrong with the first that is none. */
export function readWanted(texts: readonly string[], { entry, model, setup }: GoalContext, t: Translate): ReadWanted {
  const wanted: Wanted[] = [];
  for (const typed of texts) {
    const text = typed
      .trim()
      .replace(/^expect\s+/i, '')
      .replace(/[\r\n]+/g, ' ');
    const read = readCommand(`expect ${text}`, entry, begin(entry.protocol, setup));
    const expected = read.ok && read.command?.verb === 'expect' ? read.command.expected : null;
    const goal = expected?.type === 'own' ? partsOf(text, expected.words, setup) : null;
    if (goal === null || !isGoal(model, goal.word, goal.process !== null))
      return {
        ok: false,
        mistake: read.ok
          ? t('check.reach.noGoal', { text })
          : t('check.reach.unread', { text, problem: problemText(read.problem, t) }),
      };
    wanted.push(goal);
  }
  return { ok: true, wanted };
}

function partsOf(text: string, words: readonly string[], { processes }: Setup<ProtocolTypes>): Wanted {
  const ids = words.map((word) => processes.find(({ name }) => name.toLowerCase() === word.toLowerCase())?.id);
  const [process = null] = ids;
  const [word = '', ...rest] = words.slice(process === null ? 0 : 1);
  return { text, words, process, word: word.toLowerCase(), rest, named: ids.flatMap((id) => id ?? []) };
}

const isGoal = ({ reach }: Model, word: string, isOfProcess: boolean): boolean =>
  reach?.[isOfProcess ? 'ofProcess' : 'ofCluster'].some((each) => each.toLowerCase() === word) ?? false;

/** The expectations that can be goals. A form about a process begins with a placeholder. */
export const goalForms = ({ entry, model }: Omit<GoalContext, 'setup'>): readonly VerbHelp[] =>
  entry.dialect.expectations.filter(({ form, example }) => {
    const isOfProcess = /^[A-Z]/.test(form);
    return isGoal(model, example.split(' ')[Number(isOfProcess)] ?? '', isOfProcess);
  });
