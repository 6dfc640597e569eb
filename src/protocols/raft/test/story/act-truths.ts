import { last, toArray } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import { isCut, isCutFrom, leads, named, upVoters } from './observed';
import { inWorld, isDown, type Truth } from './truths';

/** The sentences about acts that all protocols share. */
export const actTruths: Readonly<Record<string, Truth>> = {
  'raft.story.claim.timer': ({ past }, { timer, ms }) => {
    return toArray(past.interventions).some(
      ({ act }) => act.type === 'timer' && act.timer === timer && Math.round(act.after / 1000) === ms,
    );
  },
  'raft.story.claim.trial': ({ past }) =>
    toArray(past.interventions).some(({ act }) => act.type === 'request' && act.isAdded),
  'story.act.crash': isDown,
  'story.act.die': isDown,
  'story.act.alreadyDown': isDown,
  'story.act.pause': inWorld((world, { name }) => named(world, name)?.status === 'paused'),
  'story.act.resume': inWorld((world, { name }) => named(world, name)?.status === 'up'),
  'story.act.start': inWorld((world, { name }) => named(world, name)?.status === 'up'),
  'story.act.request.paused': inWorld((world, { name }) => named(world, name)?.status === 'paused'),
  'story.act.request.down': isDown,
  'story.act.slowDisk': inWorld((world, { name, factor }) => named(world, name)?.disk.slowness === factor),
  'story.act.heal': inWorld((world, { kind }) => isCut(world) === (kind === 'partly')),
  'story.act.skew': inWorld((world, { name, factor }) => named(world, name)?.skew === factor),
  'story.act.cut': inWorld((world, { from, to, kind }) =>
    // Several links can break at once.
    [from ?? null]
      .flat()
      .every((a) =>
        [to ?? null].flat().every((b) => isCutFrom(world, a, b) && isCutFrom(world, b, a) === (kind === 'bothWays')),
      ),
  ),
};

/** The reasons of a crash. They describe its instant. */
export const crashTruths: Readonly<Record<string, Truth>> = {
  'raft.story.because.lostClient': ({ past }, { count }) =>
    toArray(past.head.world.requests).filter(
      ({ outcome }) => outcome?.type === 'lost' && outcome.step === last(past.interventions)?.step,
    ).length === count,
  'raft.story.because.leaderDies': ({ past, before }, { name, from, to, unit }) =>
    leads(before, name) &&
    !past.head.world.processes.some((each) => isRunning(each) && each.state.value === 'leader') &&
    past.setup.config.electionTimeout.join() ===
      [from, to].map((each) => Number(each) * (unit === 's' ? 1000 : 1)).join() &&
    upVoters(past.head.world).length > 0,
};
