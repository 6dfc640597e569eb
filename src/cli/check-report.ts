import type { Finding, Question } from '../engine/checker/check';
import { trialFor } from '../engine/checker/question';
import type { Model } from '../engine/contract/model';
import {
  askSentence,
  batchSentences,
  batchSize,
  checkedSentences,
  doubtSentences,
  faultsOf,
  idleSentences,
  meaningSentences,
  requestsSentence,
  rulesText,
  type Scope,
  scopeSentences,
  uncheckedSentences,
  verdictSentences,
} from '../engine/findings/check-words';
import { foundText } from '../engine/findings/found-text';
import { goalOf, reachedIn } from '../engine/findings/reach-plan';
import type { Translate } from '../engine/i18n/translator';
import { failedCall, failedCallId, failureSentence } from '../engine/kernel/code';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import { repeat } from '../engine/kernel/run';
import type { Sentence } from '../engine/kernel/sentence';
import { nameIn } from '../engine/kernel/world';
import type { Script } from '../engine/scenario/script';
import type { Answer } from './contract';
import type { Hint } from './counterexample';
import { harmIn } from './harm';

interface Told {
  readonly script: Script<ProtocolTypes>;
  readonly model: Model;
  readonly question: Question;
  readonly finding: Finding;
  readonly words: Translate;
  readonly scope: Scope;
  readonly hint: Hint | null;
  /** Whether `--forget` has replaced the cluster of the file. */
  readonly isSmall: boolean;
  /** The second search, if it has run. */
  readonly disks: { readonly finding: Finding; readonly scope: Scope } | null;
}

const uncheckedIn = ({ scope, question, finding, words }: Told): readonly Sentence[] =>
  uncheckedSentences(scope, question.goal, finding.exceeded, words);

/** The result of the second search, and then its bounds. */
function secondLines({ disks, words }: Told): readonly string[] {
  if (disks === null) return [];
  const { type, standsFor: count } = disks.finding;
  return [words('cli.second', { type, count }), ...scopeSentences(disks.scope, words).map((each) => words(each))];
}

function scenarioOf({ script: { entry }, model, question, finding, words }: Told): string | null {
  if (finding.type !== 'found' || finding.run === null) return null;
  const goal = goalOf(model, question);
  return foundText(entry, finding.run, words(askSentence(question.goal)), goal);
}

export function asJson(told: Told, seconds: number): Omit<Answer, 'status'> {
  const { finding, disks, words } = told;
  const unchecked = uncheckedIn(told).map((each) => ({ id: each.id.split('.').at(-1), text: words(each) }));
  const { type, states, standsFor, transitions, depth } = finding;
  const [what, steps] = type === 'found' ? [finding.what, finding.steps] : [null, null];
  const fields = {
    finding: type,
    what,
    states,
    standsFor,
    transitions,
    depth,
    steps,
    seconds,
    scenario: scenarioOf(told),
    unchecked: type === 'found' ? null : unchecked,
    diskSearch: disks && { finding: disks.finding.type, states: disks.finding.states, text: secondLines(told) },
  };
  return { output: [`${JSON.stringify(fields, null, 2)}\n`], errors: [] };
}

/** If something is found, standard output has only the scenario, so that `ensemble run -` can read it. */
export function asText(told: Told): Omit<Answer, 'status'> {
  const { script, model, question, finding, words, scope } = told;
  const say = (sentence: Sentence): string => words(sentence);
  const verdict = verdictSentences(finding, scope).map(say);
  const { rulesOff, code } = script.setup;
  const rules = `${words('check.ruleOff', { count: rulesOff.length })} ${rulesText(script.entry, rulesOff, say)}`;
  const variant = script.entry.portrait.variant(script.setup);
  const [rounds = ''] = Object.keys(model.counters ?? {});
  const second = secondLines(told);
  const bounds = [
    ...(told.hint ? [words('cli.again', { isTrial: 'trial' in told.hint })] : []),
    ...(told.isSmall ? [words('cli.smallForLoss')] : []),
    words('cli.processes', { names: script.setup.processes.map(({ name }) => name) }),
    ...stoppedLines(told),
    ...(variant ? [words('cli.variant', { variant: say(variant) })] : []),
    code === undefined ? rules.trim() : words('cli.rule.replaced', { rule: code.rule }),
    ...scopeSentences(scope, say).map(say),
  ];
  if (finding.type === 'found' && finding.what === failedCallId) {
    const call = finding.run && failedCall(repeat(model.protocol, finding.run));
    const why = call === null ? words('cli.notPlayed') : say(failureSentence(call.failure, call.input));
    return { output: [scenarioOf(told) ?? ''], errors: [words('cli.rule.invalid', { what: why }), ...bounds] };
  }
  if (finding.type === 'found') {
    const name = words(`${script.entry.portrait.catalogue}.invariant.${finding.what}.name`);
    const run = finding.run ? repeat(model.protocol, finding.run) : undefined;
    const what =
      question.goal === null ? words('invariants.nameBroken', { name }) : say(reachedIn(model, question, run));
    const scenario = scenarioOf(told);
    return {
      output: [scenario ?? ''],
      errors: [
        what,
        ...(run && question.goal === null ? harmIn(run, script.entry, words) : []),
        ...(code === undefined ? meaningSentences(script.entry, question.goal, rulesOff).map(say) : []),
        ...verdict,
        ...(told.disks?.finding === finding ? second.slice(0, 1) : []),
        ...bounds,
        ...(scenario === null ? [words('cli.notPlayed')] : []),
      ],
    };
  }
  const lines = [
    ...[
      // The run of the file can lie beyond the bounds.
      ...(script.commands.some(({ verb }) => verb !== 'request') ? [words('cli.onlyRequests')] : []),
      say(askSentence(question.goal)),
      ...verdict.slice(0, 1),
      ...batchLines(told),
      ...(faultsOf(model).every((fault) => question.bounds[fault] === 0) ? [words('cli.noFaults')] : []),
      ...doubtSentences(rulesOff).flatMap((doubt) => [
        say(doubt),
        words('cli.tryTrial', { lacksTrial: lacksTrial(told) }),
      ]),
      ...verdict.slice(1),
      ...otherRequests(told),
      ...(finding.exceeded.includes(rounds)
        ? [words('cli.moreRounds', { counter: words(`check.counter.${rounds}`) })]
        : []),
      ...checkedSentences(scope, question.goal, say).map(say),
      ...idleSentences(scope, question.goal).map(say),
    ],
    ...['', ...bounds, ''],
    ...(second.length > 0 ? [...second, ''] : []),
    words('check.unchecked'),
    ...uncheckedIn(told).map((sentence) => `- ${say(sentence)}`),
  ];
  return { output: lines.map((line) => `${line}\n`), errors: [] };
}

function batchLines({ scope, words }: Told): readonly string[] {
  const offer = (batchSize(scope) ?? 1) > 1 ? [words('cli.oneEntry')] : [];
  return [...batchSentences(scope).map((each) => words(each)), ...offer];
}

/** The only opening of typed goals stops processes. */
function stoppedLines({ question: { wanted, start }, words }: Told): readonly string[] {
  const names = start.acts.flatMap(({ act }) => (act.type === 'crash' ? nameIn(start, act.process) : []));
  return wanted !== undefined && names.length > 0 ? [words('cli.stoppedAtStart', { names })] : [];
}

/** Whether the missing rule has no trial for the goal of this search. */
const lacksTrial = ({ model, script, question: { goal } }: Told): boolean =>
  goal !== null && trialFor(model, script.setup.rulesOff, goal) === undefined;

/** The requests of a file can leave nothing to find, such as no write to lose. */
function otherRequests({ script: { setup }, model, question, words, scope }: Told): readonly string[] {
  const goal = model.goals.find(({ id }) => id === question.goal);
  const requests = goal === undefined ? [] : (goal.requests ?? model.requests)(setup);
  if (requests.length === 0 || JSON.stringify(requests) === JSON.stringify(question.requests)) return [];
  const usual = requestsSentence({ ...scope, requests }, words);
  return [words('cli.otherRequests', { usual: words(usual) })];
}
