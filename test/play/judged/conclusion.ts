// Compares the conclusion of a run with the state in which the run ends. It reads disks and states, and no claim of a story.
import { createTranslator } from '../../../src/engine/i18n/translator';
import { isByHand } from '../../../src/engine/kernel/by-hand';
import { worldAt } from '../../../src/engine/kernel/run';
import { last, toArray } from '../../../src/engine/kernel/vector';
import { nameIn, processOf } from '../../../src/engine/kernel/world';
import { conclusionOf } from '../../../src/engine/narration/conclusion';
import { lastReceipts } from '../../../src/engine/story/receipts';
import { idOf, sentencesIn } from './told-sentences';
import { winsIn } from './winners';

const t = createTranslator('en');

/** What is wrong with a conclusion. By default, that is the one of the run. */
export function faultsOfConclusion(past, entry, claim = conclusionOf(past, entry, 'en')) {
  const text = `${t(claim.says)} | ${claim.because ? t(claim.because) : ''}`;
  const isAlarm = claim.tone === 'broken';
  const harmed = lastReceipts(past, entry, 200).filter(({ fate }) => /lost|inconsistent/i.test(fate?.type ?? ''));
  const named = isAlarm ? [] : sentencesIn(claim);
  return [
    past.violations.length > 0 && !isAlarm && 'it hides a broken property',
    harmed.length > 0 && !isAlarm && 'it hides a lost write',
    past.violations.length + harmed.length === 0 && isAlarm && 'nothing is broken',
    !isAlarm && isStuck(past, entry) && !tellsStuck.test(text) && 'it hides that somebody is stuck',
    ...named.map(({ id, values }) => truths[id]?.(past, values, entry) === false && `${id} is false`),
  ].flatMap((fault) => (fault ? `${text} (${fault})` : []));
}

const tellsStuck = /block|wait|stuck|So far|[Nn]o (side|quorum|majority|server)|Only \w+ (of|server)|cannot|in vain/;

/** No election can help, or a participant is left in doubt. */
function isStuck(past, { story, dialect, portrait }) {
  const { world } = past.head;
  if (isByHand(world)) return false;
  // Without a lasting leader, a cluster needs its quorum only for a request.
  const needsQuorum = story.elections !== undefined || toArray(world.requests).some(({ outcome }) => outcome === null);
  if (portrait.catalogue !== 'atomic-commit') return needsQuorum && story.receipts?.availability?.(world) === 'stuck';
  return dialect.isSettled(past) && dialect.facts(past).processes.some(({ blocked }) => blocked);
}

const eraOf = ({ state: { context } }) => context.role?.epoch ?? context.stable.term ?? context.lead.ballot;

/** The server that runs and leads the newest era. After a forced list, two clusters can each have one. */
function leads({ head: { world }, interventions }, { name, leader = name, epoch, term, ballot }) {
  const leaders = world.processes.filter(
    ({ status, state }) =>
      status === 'up' && (state.context.role?.serves ?? ['leader', 'leading'].includes(state.value)),
  );
  const own = leaders.find(({ id }) => nameIn(world, id) === leader);
  if (own === undefined) return false;
  const isForced = toArray(interventions).some(({ act }) => act.voters !== undefined);
  const isNewest = isForced || leaders.every((each) => eraOf(each) <= eraOf(own));
  return isNewest && [epoch, term, ballot].every((era) => typeof era !== 'number' || era === eraOf(own));
}

/** No disk has the other decision for the newest transfer, and one has this one, unless an act has erased it. */
function isDecision({ head: { world }, interventions }, decision) {
  const tx = toArray(world.requests).findLastIndex(({ request }) => request.type === 'transfer') + 1;
  const isDecided = (record) => record.tx === tx && ['commit', 'abort'].includes(record.type);
  const saved = world.processes.flatMap(
    ({ disk: { stable } }) => (stable.log ? stable.log.find(isDecided)?.type : stable.outcome) ?? [],
  );
  const mayLack = toArray(interventions).some(({ act }) => ['wipe', 'forget', 'crash', 'die'].includes(act.type));
  return saved.every((each) => each === decision) && (saved.length > 0 || mayLack || decision === 'abort');
}

const hasOutcome = (past, { state }) => !['commit', 'abort'].includes(state) || isDecision(past, state);
const isChosen = (past, { value }, { dialect }) => dialect.facts(past).chosen?.value === value;

/** The entries of a disk of Raft or ZooKeeper. */
const entriesOn = ({ log, history }) => toArray(history ?? log.entries).map(({ zxid, term }) => zxid ?? term);

/** The named servers lack entries with which they began, and no fewer than it says. */
function hasDropped({ setup, head: { world } }, { name, second, count, servers }) {
  const lost = setup.processes.map(({ stable }, i) => {
    const { state, disk } = world.processes[i];
    const now = entriesOn(state?.context.stable ?? disk.stable);
    return entriesOn(stable).filter((entry, k) => now[k] !== entry).length;
  });
  const lostBy = (asked) => lost[setup.processes.findIndex((each) => each.name === asked)];
  return lostBy(name) >= count && (servers === 1 || lostBy(second) > 0) && lost.filter(Boolean).length >= servers;
}

/** It began with a better vote than the winner, and did not run when that one won. */
function wasDown(past, { name }) {
  const win = winsIn(past).at(-1);
  const [own, winner] = [idOf(past, name), win.process].map((id) => {
    const { stable } = past.setup.processes.find((each) => each.id === id);
    const entries = entriesOn(stable);
    return [stable.currentEpoch ?? 0, entries.at(-1) ?? 0, entries.length];
  });
  const isNewer = own.map((each, i) => each - winner[i]).find((difference) => difference !== 0) > 0;
  return isNewer && processOf(worldAt(past, win.step), idOf(past, name)).state === undefined;
}

/** The acceptor began with a value that is not the chosen one. */
const hadLoser = (past, { acceptor, other, value }, entry) =>
  other !== value &&
  isChosen(past, { value }, entry) &&
  past.setup.processes.find(({ name }) => name === acceptor).stable.accepted.value === other;

const truths = {
  'raft.story.result.repair': hasDropped,
  'zookeeper.story.result.repair': hasDropped,
  'story.end.wasDown': wasDown,
  'paxos.story.result.unreported': hadLoser,
  'paxos.story.result.higher': hadLoser,
  'paxos.story.result.slot': ({ setup, head: { world } }, { slot, value, other }) => {
    const voteOn = ({ slots }) => toArray(slots.votes)[slot - 1];
    const chosen = world.processes
      .map(({ state, disk }) => voteOn(state?.context.stable ?? disk.stable))
      .filter((vote) => vote?.chosen);
    return (
      chosen.every((vote) => vote.value === value) &&
      setup.processes.some(({ stable }) => voteOn(stable)?.value === other)
    );
  },
  ...Object.fromEntries(
    [
      ...['leads', 'replaces', 'stillLeads'].map((id) => `story.end.${id}`),
      ...['story.replaced', 'story.minority', 'raft.story.claim.leads', 'paxos.story.claim.leadsAll'],
      ...['serves', 'survives', 'lost'].map((id) => `zookeeper.story.claim.${id}`),
    ].map((id) => [id, leads]),
  ),
  'atomic-commit.story.claim.all.commit': (past) => isDecision(past, 'commit'),
  'atomic-commit.story.claim.all.abort': (past) => isDecision(past, 'abort'),
  'atomic-commit.story.outcome': hasOutcome,
  'paxos.story.claim.all.commit': (past) => isDecision(past, 'commit'),
  'paxos.story.claim.all.abort': (past) => isDecision(past, 'abort'),
  'paxos.story.outcome.transfer': hasOutcome,
  'paxos.story.outcome.chosen': isChosen,
  'paxos.story.result.stays': isChosen,
  'paxos.story.outcome.none': (past, _, { dialect }) => dialect.facts(past).chosen === null,
  'sagas.story.outcome': ({ head: { world } }, { order, status }) => {
    const newest = last(world.processes[0].disk.stable.orders);
    return newest.id === order && newest.status === status;
  },
};
