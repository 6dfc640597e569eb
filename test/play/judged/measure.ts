// Compares the times that a sentence names with the links, disks, timers and settings of its run.
import { actorOf, worldAt } from '../../../src/engine/kernel/run';
import { toArray } from '../../../src/engine/kernel/vector';
import { idOf, judging } from './told-sentences';
import { winsIn } from './winners';

/** Both ends of a time such as `1,099 ms`, `1.25 s` or `150–300 ms`, in microseconds. */
function microseconds(text) {
  const ends = text.replaceAll(',', '').split(' ')[0].split('–');
  return [ends[0], ends.at(-1)].map((end) => Math.round(Number(end) * (text.endsWith(' ms') ? 1000 : 1_000_000)));
}

const positionOf = ({ processes }, id) => processes.findIndex((each) => each.id === id);
const processOf = (world, id) => world.processes[positionOf(world, id)];
const linkOf = (world, from, to) => world.links[positionOf(world, from)][positionOf(world, to)];
const transit = ({ latency, slowness }) => latency.map((end) => Math.round(end * slowness));

/** A range that spans all these links. */
function linksTake(links, time) {
  const ends = links.flatMap(transit);
  const found = [Math.min(...ends), Math.max(...ends)];
  return String(found) === String(microseconds(time)) || `they take ${found} µs`;
}

const linksBetween = (world, from, to) => from.flatMap((a) => to.flatMap((b) => (a === b ? [] : linkOf(world, a, b))));
const idsIn = ({ processes }) => processes.map(({ id }) => id);

const timers =
  /^(electionTimeout|readTimeout|learnerTimeout|quorumWait|silence|retry|votes|acks|question|decision|answer)/;

/** The wait that a cause speaks of. A claim that returns after other news repeats the cause of an earlier timeout. */
function waitsOf(past, name) {
  const steps = toArray(past.steps);
  const isOwn = (step) => name === undefined || actorOf(step) === idOf(past, name);
  return steps
    .filter((step) => timers.test(step.occurrence.event?.timer ?? '') && isOwn(step))
    .slice(-3)
    .map((fired) => {
      const { timer } = fired.occurrence.event;
      const self = actorOf(fired);
      const starts = (step) => step.effects.some((effect) => effect.type === 'startTimer' && effect.timer === timer);
      const start = steps.slice(0, fired.index).findLast((step) => actorOf(step) === self && starts(step));
      const worlds = [start, fired].map(({ index }) => worldAt(past, index));
      return { self, worlds, waited: fired.at - start.at, steps: steps.slice(start.index, fired.index) };
    });
}

/** Passes if one of the newest waits has nothing against it. */
const ofWait = (judge) => (past, values) => {
  const verdicts = waitsOf(past, values.name).map((wait) => judge(wait, values, past));
  return verdicts.includes(true) || (verdicts.at(-1) ?? 'no timeout has fired');
};

/** The shortest and the longest time in which a process can ask another one and get its answer, without any disk. */
function roundTrips({ self, worlds }) {
  const trips = worlds.flatMap((world) =>
    idsIn(world).flatMap((id) =>
      id === self
        ? []
        : [0, 1].map((end) => transit(linkOf(world, self, id))[end] + transit(linkOf(world, id, self))[end]),
    ),
  );
  return [Math.min(...trips), Math.max(...trips)];
}

function quotesTimeout({ self, waited, worlds }, { time, isTicks, ticks, setting }, { setup: { config } }) {
  if (isTicks) return (time === `${config.tickTime} ms` && ticks === config[setting]) || 'other ticks';
  const [low, high] = microseconds(time);
  const { skew } = processOf(worlds[1], self);
  const isSetting = String([low, high]) === String([config[setting]].flat().map((ms) => Math.round(1000 * ms * skew)));
  return isSetting || (low === high && low <= waited && waited - low < 1000) || `it has waited ${waited} µs`;
}

/** The mean time in which each peer answers, with any of the writes that can hold it up. */
function meanRounds({ self, worlds: [, world] }) {
  const mean = ([low, high]) => (low + high) / 2;
  const write = (id) => mean(world.setup.timing.disk) * processOf(world, id).disk.slowness;
  return idsIn(world).flatMap((id) => {
    const trip = mean(transit(linkOf(world, self, id))) + mean(transit(linkOf(world, id, self)));
    return [0, 1, 2].flatMap((writes) => [0, write(self)].map((own) => own + trip + writes * write(id)));
  });
}

function namesDelay(wait, values, past) {
  const [needs] = microseconds(values.needs);
  const [shortest, longest] = roundTrips(wait);
  const isRound = values.what === 'votes' || (values.what === 'answer' && !values.isTicks);
  if (isRound && needs < shortest) return `no round trip is shorter than ${shortest} µs`;
  // The coordinator of a commit needs every answer, so it names the slowest one of its only round.
  const isUsual = meanRounds(wait).some((mean) => Math.abs(needs - mean) <= Math.max(1000, mean / 100));
  if (isRound && !/^(vote|ack)Timeout$/.test(values.setting) && !isUsual) return 'no round takes that long on average';
  const slowness = Math.max(...wait.worlds.flatMap(({ processes }) => processes.map(({ disk }) => disk.slowness)));
  const most = wait.waited + longest + 4 * slowness * past.setup.timing.disk[1] + 100_000;
  // A stream repeats lost packets, and an act can delay a message. Neither has a bound.
  const isBounded = !hasLoss(wait) && !toArray(past.interventions).some(({ act }) => 'by' in act || 'factor' in act);
  if (isBounded && needs > most) return `nothing takes longer than ${most} µs`;
  return needs > wait.waited || values.isTicks ? quotesTimeout(wait, values, past) : 'that is in time';
}

const hasLoss = ({ worlds }) => worlds.some(({ links }) => links.flat().some(({ loss }) => loss > 0));

function countsLosses({ self, steps }, { count, what, peer }, past) {
  const lost = steps.map(({ occurrence }) => occurrence).filter(({ reason }) => reason === 'dropped');
  const found = lost.filter(({ from, process }) =>
    what === 'heartbeat' ? from === idOf(past, peer) && process === self : [from, process].includes(self),
  ).length;
  return (count > 0 && found === count) || `${found} were lost`;
}

/** The running servers that a candidate reaches, and that have not given their vote to another one, are no majority. */
function hasTooFewVotesLeft({ self, worlds: [started, ended] }) {
  const stableOf = (each) => (each.state?.context ?? each.disk).stable;
  const { term } = stableOf(processOf(started, self));
  const isFree = ({ term: own, votedFor }) => own < term || [null, self].includes(votedFor);
  const isReached = ({ id, status }) => status === 'up' && !linkOf(ended, self, id).cut && !linkOf(ended, id, self).cut;
  const free = ended.processes.filter((each) => each.id === self || (isReached(each) && isFree(stableOf(each))));
  return 2 * free.length <= ended.processes.length || `${free.length} could vote for it`;
}

/** The running servers that a candidate reaches, and whose logs are not newer than its own, are no majority. */
function hasTooOldLog({ self, worlds: [, ended] }) {
  const endOf = (each) => {
    const { base, entries } = (each.state?.context ?? each.disk).stable.log;
    return { index: base.index + entries.length, term: (toArray(entries).at(-1) ?? base).term };
  };
  const own = endOf(processOf(ended, self));
  const isNewer = ({ term, index }) => term > own.term || (term === own.term && index > own.index);
  const isReached = ({ id, status }) => status === 'up' && !linkOf(ended, self, id).cut && !linkOf(ended, id, self).cut;
  const willing = ended.processes.filter((each) => each.id === self || (isReached(each) && !isNewer(endOf(each))));
  return 2 * willing.length <= ended.processes.length || `${willing.length} could vote for it`;
}

const namedRange = ({ from, to = from, unit = 'ms' }) => [from, to].map((end) => end * (unit === 's' ? 1000 : 1));
const isElectionTimeout = ({ setup: { config } }, values) =>
  String(namedRange(values)) === String(config.electionTimeout) || `it is ${config.electionTimeout} ms`;

/** The timeout that the servers have granted to the session of a client. */
function isSessionTimeout(past, name, seconds) {
  const granted = toArray(past.milestones).findLast(
    ({ milestone, process }) => milestone === 'connected' && process === idOf(past, name),
  )?.facts.timeout;
  return Math.abs(granted - 1000 * seconds) < 100 || `it is ${granted} ms`;
}

/**
 * An outage ends with the win of the new leader. It begins with the death of the old one if nothing else has happened since that one
 * won, and otherwise with an act, a milestone or a new promise.
 */
function lastsUntilWin(past, { time }) {
  const [win, before] = winsIn(past).reverse();
  if (before === undefined) return 'the first election is no outage';
  const acts = toArray(past.interventions).filter(({ act }) => act.type !== 'request');
  const [{ act: first } = {}] = acts;
  const isPlain =
    acts.length === 1 && first.type === 'crash' && first.process === before.process && acts[0].step > before.step;
  // A majority has left its leader once the newer term or ballot is on its disks.
  const isNewer = ({ term, promised }) => (term ?? promised) === (win.facts.term ?? win.facts.ballot ?? null);
  const promises = toArray(past.steps).filter(
    ({ effects, occurrence }) =>
      effects.some(({ type }) => type === 'persist') ||
      (occurrence.event?.kind === 'synced' && isNewer(occurrence.event.stable)),
  );
  const starts =
    isPlain && !hasLoss({ worlds: [past.head.world] }) ? acts : [...acts, ...toArray(past.milestones), ...promises];
  const [named] = microseconds(time);
  // The sentence has two digits.
  const slack = Math.max(500, 10 ** Math.floor(Math.log10(named) - 1) / 2);
  return starts.some(({ at }) => Math.abs(win.at - at - named) <= slack) || `it has won at ${win.at} µs`;
}

export const measured = {
  'story.end.outage': lastsUntilWin,
  'story.act.latency': (past, { from, to, time }) => {
    const [senders, receivers] = [from, to].map((names) => [names].flat().map((name) => idOf(past, name)));
    return linksTake(linksBetween(past.head.world, senders, receivers), time);
  },
  'story.act.latency.all': ({ head: { world } }, { time }) =>
    linksTake(linksBetween(world, idsIn(world), idsIn(world)), time),
  'story.act.latency.far': (past, { name, time }) =>
    linksTake(linksBetween(past.head.world, [idOf(past, name)], idsIn(past.head.world)), time),

  'timeouts.late': ofWait(namesDelay),
  'timeouts.disk': ofWait((wait, values, past) => {
    const isRound = values.what === 'votes' || (values.what === 'answer' && !values.isTicks);
    const [, timeout] = microseconds(values.time);
    return isRound && roundTrips(wait)[0] > timeout + 1000
      ? 'the network alone is too slow'
      : namesDelay(wait, values, past);
  }),
  'timeouts.stalled': ofWait((wait, values, past) => (hasLoss(wait) ? quotesTimeout(wait, values, past) : 'no loss')),
  'timeouts.missed': ofWait(quotesTimeout),
  'timeouts.lost': ofWait(countsLosses),
  'timeouts.outdated': ofWait(hasTooOldLog),
  'timeouts.taken': ofWait(hasTooFewVotesLeft),
  ...judging(
    ['timeouts.equal', 'timeouts.alike'],
    ofWait((wait, values, past) =>
      roundTrips(wait)[0] > wait.waited ? 'no vote would come in time' : isElectionTimeout(past, values),
    ),
  ),

  'raft.story.because.leaderDies': isElectionTimeout,
  'raft.story.claim.timer': (past, { name, timer, ms }) => {
    const { world } = past.head;
    const left = processOf(world, idOf(past, name)).timers[timer].due - world.now;
    return Math.abs(left - 1000 * ms) < 1000 || `it ends in ${left} µs`;
  },
  'zookeeper.service.because.connected.new': (past, { name, seconds }) => isSessionTimeout(past, name, seconds),
  ...judging(
    ['zookeeper.service.claim.sessionExpired', 'zookeeper.service.because.sessionExpired'],
    (past, { name, timeout, seconds, kind }) =>
      kind === 'early' || seconds >= timeout ? isSessionTimeout(past, name, timeout) : 'the timeout is not over',
  ),
};
