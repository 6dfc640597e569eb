import type { Finding, Question } from '../engine/checker/check';
import { checkBoth, diskSearchPlan, growthForSlowWrites } from '../engine/checker/disk-search';
import { mostOfEach } from '../engine/checker/moves';
import { questionFor, smallSetup, trialFor, trialsOf, widened } from '../engine/checker/question';
import type { Searching } from '../engine/checker/search';
import {
  askSentence,
  checkedSentences,
  doubtSentences,
  faultsOf,
  idleSentences,
  meaningSentences,
  reachedSentence,
  requestsSentence,
  rulesText,
  type Scope,
  scopeSentences,
  uncheckedSentences,
  verdictSentences,
} from '../engine/findings/check-words';
import { foundText } from '../engine/findings/found-text';
import { createTranslator, type Translate } from '../engine/i18n/translator';
import type { Sentence } from '../engine/kernel/describe';
import type { Asked, Model, Plan } from '../engine/kernel/model';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import { onTodaysEngine } from '../engine/kernel/revision';
import { repeat } from '../engine/kernel/run';
import type { Script } from '../engine/scenario/script';
import type { ProtocolPackage } from '../protocols/package';
import { packages } from '../protocols/packages';
import type { Answer } from './answer';
import type { CheckRequest } from './check-arguments';
import { type Hint, hintIn } from './counterexample';
import { harmIn } from './harm';
import { loadScript } from './load-script';
import { readScenario } from './read-source';
import { firstOf, refuse } from './refuse';

const limits = { states: 100_000_000, bytes: 2 ** 30, walks: 100_000 };
/** The random runs after a limit get this share of the time. */
const shareOfWalks = 0.1;
/** After this time, a silent command seems to hang. */
const silenceMs = 3000;

export const allModels = (): Promise<readonly Model[]> => modelsOf(packages);

const modelsOf = async (owners: readonly ProtocolPackage[]): Promise<readonly Model[]> =>
  (await Promise.all(owners.map(({ explain }) => explain()))).flatMap(({ models = [] }) => models);

/** Explores every run of the cluster of a scenario. It does not follow the order of its commands. `notify` gets a line if that takes long. */
export async function check(request: CheckRequest, notify?: (line: string) => void): Promise<Answer> {
  const { file, language, goal } = request;
  const words = createTranslator(language);
  const source = readScenario(file);
  if (!source.ok) return refuse(language, source.id, source.values);
  const read = await loadScript(source.source, language);
  if (!read.ok) return { status: 2, output: [], errors: firstOf(read.problems, words) };
  const { entry } = read.script;
  const owners = packages.filter(({ protocols }) => protocols.includes(entry.protocol.id));
  const model = (await modelsOf(owners)).find(({ protocol }) => protocol === entry.protocol);
  if (model === undefined) return refuse(language, 'cli.noModel', { file });
  const goals = model.goals.map(({ id }) => id);
  if (goal !== null && !goals.includes(goal))
    return refuse(language, 'cli.badGoal', { found: goal, goals: goals.join(', ') });
  const idle = idleOption(request, model);
  if (idle !== null) return refuse(language, 'cli.idleOption', { found: idle, protocol: model.protocol.id });
  const hint = request.isPlain ? hintIn(source.source, read.script, model) : null;
  const search = request.isTrial
    ? trialOf(model, read.script, request)
    : { script: read.script, plan: hint?.trial ?? planOf({ ...request, ...hint?.options }, model, read.script) };
  if (search === null) return refuse(language, 'cli.noTrial', { file });
  const { script, plan } = search;
  // The search knows only today's machines.
  const setup = onTodaysEngine(script.setup);
  const scopeOf = (each: Plan<ProtocolTypes>): Scope & Question => ({
    ...questionFor(entry, model, setup, each),
    entry,
    model,
    isSettled: each.isSettled === true,
    hasOpening: each.opening !== undefined,
    slowOption: '--slow-writes 1',
  });
  const first = scopeOf(plan);
  if (first.requests.length > mostOfEach) return refuse(language, 'cli.manyRequests', { file, most: mostOfEach });
  const secondPlan = request.isTrial || hint?.trial ? null : secondPlanOf(request, model, plan);
  const other = secondPlan && scopeOf(secondPlan);
  const start = performance.now();
  const { finding, second } = within(request.seconds, checkBoth(model, first, other, limits), () =>
    notify?.(words('cli.searching', { seconds: request.seconds })),
  );
  const seconds = Math.round(performance.now() - start) / 1000;
  const scope = other !== null && finding === second ? other : { ...first, hasSecond: second !== null };
  const disks = second && other && { finding: second, scope: other };
  const told = { script, model, question: scope, finding, words, scope, hint, disks };
  const status = ({ never: 0, found: 1, stopped: 3 } as const)[finding.type];
  return { status, ...(request.format === 'json' ? asJson(told, seconds) : asText(told)) };
}

/** An option that would silently change nothing. */
function idleOption({ faults, rounds }: CheckRequest, model: Model): string | null {
  if (rounds !== null && model.counters === undefined) return '--rounds';
  return (faults.copies ?? 0) > 0 && !faultsOf(model).includes('copies') ? '--copies' : null;
}

/** The cluster and the plan that show what the first missing rule is for. Null if all rules are on. */
function trialOf(model: Model, script: Script<ProtocolTypes>, request: CheckRequest) {
  const rulesOff = script.setup.rulesOff.slice(0, 1);
  const plan = trialFor(model, rulesOff, request.goal);
  if (!plan && trialFor(model, rulesOff, null)) return { script, plan: planOf(request, model, script) };
  const setup = plan && smallSetup(script.entry, model, plan, rulesOff);
  return plan && setup?.ok ? { script: { ...script, setup: setup.value }, plan } : null;
}

/** A goal brings its own bounds, unless the user names faults. Its requests need a cluster that has settled. */
function planOf(
  { goal, faults, slowWrites, more, rounds, isSettled }: CheckRequest,
  model: Model,
  script: Script<ProtocolTypes>,
): Plan<ProtocolTypes> {
  const usual = model.goals.find(({ id }) => id === goal);
  const hasFaults = Object.keys(faults).length > 0;
  const asked = script.commands.flatMap((command): Asked<ProtocolTypes>[] =>
    command.verb === 'request'
      ? [{ to: command.who.type === 'process' ? command.who.id : null, request: command.request }]
      : [],
  );
  const requests =
    asked.length > 0 && usual?.hasOwnRequests !== true
      ? () => asked
      : (usual?.requests ?? requestsFor(model, script, isSettled));
  const wide = widened(model, usual?.bounds ?? {}, script.setup.rulesOff);
  const settles = isSettled || (usual?.isSettled === true && (!hasFaults || requests(script.setup).length > 0));
  // A trial that begins with a leader does not count its election.
  const electsFirst = !settles && trialsOf(model, script.setup.rulesOff).some((trial) => trial.isSettled);
  const growth = slowWrites ? growthForSlowWrites(model, wide.growth ?? {}) : wide.growth;
  // The user's requests can need more ballots than usual.
  const counters = Object.entries(model.counters ?? {}).map(([name, { least, isOnCards }], i) => [
    name,
    (i === 0 ? rounds : null) ??
      Math.max((growth?.[name] ?? 0) + (electsFirst && isOnCards ? 1 : 0), least?.(script.setup, asked) ?? 0),
  ]);
  return {
    goal,
    requests,
    bounds: {
      ...(hasFaults || goal === null ? faults : wide),
      ...more,
      slowWrites: slowWrites ?? 0,
      growth: Object.fromEntries(counters),
    },
    isSettled: settles,
  };
}

/** The search for a process that does not wait for its disk. It keeps to the bounds that the user has named. */
function secondPlanOf(request: CheckRequest, model: Model, first: Plan<ProtocolTypes>): Plan<ProtocolTypes> | null {
  const { crashes = 0, slowWrites = 0, growth: named = {} } = first.bounds ?? {};
  if (request.slowWrites === 0 || crashes + slowWrites === 0) return null;
  const plan = diskSearchPlan(model, first);
  if (request.rounds === null) return request.isSettled ? { ...plan, isSettled: true } : plan;
  // A start with a leader would add the rounds of its election.
  const [rounds = ''] = Object.keys(named);
  const growth = { ...plan.bounds?.growth, [rounds]: request.rounds };
  return { ...plan, isSettled: first.isSettled === true, bounds: { ...plan.bounds, growth } };
}

/** A rule that is off can need other requests. Those that name a process belong to the cluster of their trial. */
function requestsFor(model: Model, { setup }: Script<ProtocolTypes>, isSettled: boolean): Model['requests'] {
  const trial = trialsOf(model, setup.rulesOff).find(({ requests }) =>
    requests?.(setup).every(({ to }) => to === null),
  );
  const hasWork = isSettled || trialsOf(model, setup.rulesOff).some(({ opening }) => opening !== undefined);
  return trial?.requests ?? (hasWork ? model.usual?.requests : undefined) ?? model.requests;
}

/** Tells the search when its time is over, and then the random runs. */
function within<R>(seconds: number, searching: Searching<R>, onSlow: () => void): R {
  let slow = performance.now() + silenceMs;
  let end = performance.now() + seconds * 1000;
  let part = searching.next();
  while (part.done !== true) {
    const now = performance.now();
    const isLate = now > end;
    if (now > slow && !isLate && part.value.stoppedBy === null) {
      slow = Number.POSITIVE_INFINITY;
      onSlow();
    }
    const endOfWalks = now + Math.max(1, seconds * shareOfWalks) * 1000;
    if (isLate) end = endOfWalks;
    else if (part.value.stoppedBy !== null) end = Math.min(end, endOfWalks);
    part = searching.next(isLate);
  }
  return part.value;
}

interface Told {
  readonly script: Script<ProtocolTypes>;
  readonly model: Model;
  readonly question: Question;
  readonly finding: Finding;
  readonly words: Translate;
  readonly scope: Scope;
  readonly hint: Hint | null;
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
  const goal = model.goals.find(({ id }) => id === question.goal) ?? null;
  return foundText(entry, finding.run, words(askSentence(question.goal)), goal);
}

function asJson(told: Told, seconds: number): Omit<Answer, 'status'> {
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
function asText(told: Told): Omit<Answer, 'status'> {
  const { script, model, question, finding, words, scope } = told;
  const say = (sentence: Sentence): string => words(sentence);
  const verdict = verdictSentences(finding, scope).map(say);
  const { rulesOff } = script.setup;
  const rules = `${words('check.ruleOff', { count: rulesOff.length })} ${rulesText(script.entry, rulesOff, say)}`;
  const variant = script.entry.portrait.variant(script.setup);
  const [rounds = ''] = Object.keys(model.counters ?? {});
  const second = secondLines(told);
  const bounds = [
    ...(told.hint ? [words('cli.again', { isTrial: 'trial' in told.hint })] : []),
    words('cli.processes', { names: script.setup.processes.map(({ name }) => name) }),
    ...(variant ? [words('cli.variant', { variant: say(variant) })] : []),
    rules.trim(),
    ...scopeSentences(scope, say).map(say),
  ];
  if (finding.type === 'found') {
    const name = words(`${script.entry.portrait.catalogue}.invariant.${finding.what}.name`);
    const what =
      question.goal === null ? words('invariants.nameBroken', { name }) : say(reachedSentence(question.goal));
    const scenario = scenarioOf(told);
    return {
      output: [scenario ?? ''],
      errors: [
        what,
        ...(finding.run && question.goal === null
          ? harmIn(repeat(model.protocol, finding.run), script.entry, words)
          : []),
        ...meaningSentences(script.entry, question.goal, rulesOff).map(say),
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
