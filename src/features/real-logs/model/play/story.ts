import type { Claim, Past, Place, Story } from '../../../../engine/contract/story';
import { oncePer } from '../../../../engine/kernel/once-per';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { last } from '../../../../engine/kernel/vector';
import { isRunning, type World } from '../../../../engine/kernel/world';
import { about, claim, news, plainPlace } from '../../../../protocols/shared/story';
import { type State, tokenOf } from '../account';
import { dateAndTime } from '../calendar';
import type { Chapter } from '../history';
import { sayerOf, shared } from '../sentences';
import type { Observed } from './protocol';

/** The time of day in a run. */
export const timeIn = ({ setup, now }: Pick<World<Observed>, 'setup' | 'now'>): number =>
  setup.config.start + now / 1000;

export function chapterIn(world: World<Observed>): Chapter | undefined {
  const { chapters } = world.setup.config;
  return chapters.findLast(({ at }) => at <= timeIn(world)) ?? chapters[0];
}

/** The reader has drawn all conclusions, so the story only passes them on. */
export function observedStory(catalogue: string): Story<Observed> {
  const say = sayerOf(catalogue);
  const [ofVoter, ofObserver] = [
    oncePer((seen: State) => placeOf(seen, false, say)),
    oncePer((seen: State) => placeOf(seen, true, say)),
  ];
  return {
    claims,
    place: (process) =>
      (process.kind === 'voter' ? ofVoter : ofObserver)(
        isRunning(process) ? process.state.context.seen : process.disk.stable,
      ),
    follows({ state }, { setup }) {
      const { role, other, isInferred } = state.context.seen;
      const leader = setup.processes.find(({ name }) => name === other);
      return role === 'follows' && !isInferred ? (leader?.id ?? null) : null;
    },
    tokens: ({ token }) => [token],
    tallies: () => [],
    period(world) {
      const { leader, isOutage } = chapterIn(world) ?? {};
      if (leader && leader.from <= timeIn(world)) return say('period', { epoch: leader.epoch });
      return isOutage ? shared('period.outage') : { ...shared('period.unknown'), isUntimed: true };
    },
    write: () => null,
  };
}

function claims({ head: { world }, milestones, steps }: Past<Observed>): readonly Claim[] {
  const chapter = chapterIn(world)?.title ?? null;
  const reached = last(milestones);
  if (reached === undefined) {
    const says = shared('begins', { time: dateAndTime(world.setup.config.start).slice(0, 19) });
    return [claim('begins', says, news, { because: shared('begins.because'), chapter })];
  }
  const { process, said } = world.setup.config.list[Number(reached.facts.number)] ?? {};
  if (!said || process === undefined || reached.step !== steps.length - 1) return [];
  const { kind, says, because, proof, contest = null } = said;
  return [
    claim(kind, says, news, {
      actor: process,
      about: about(process),
      step: reached.step,
      because,
      chapter,
      proof,
      contest,
    }),
  ];
}

function placeOf(
  { role, era, other, position, isInferred, isLearner }: State,
  isObserver: boolean,
  say: typeof shared,
): Place {
  const called = role === 'follows' && (isObserver || isLearner) ? say('nonVoter') : shared(`role.${role}`);
  const kept = position === null ? [] : [say('position', { position })];
  const common = { ...plainPlace, group: isObserver ? 'observers' : '', called, kept };
  if (['unknown', 'closed', 'unreached', 'stopped', 'standalone', 'removed'].includes(role))
    return { ...common, life: 'unknown', onLane: called };
  const stance = stanceOf(role, other);
  // The page shows a crown only for a leader that a line proves.
  if (isInferred)
    return {
      ...common,
      life: 'unknown',
      era: era ?? 0,
      stance: [shared('stance.probably'), ...stance],
      onLane: called,
    };
  if (role === 'leads' || role === 'follows') return { ...common, role, era: era ?? 'none', stance };
  return { ...common, role: role === 'joining' ? role : 'looking', era: 'vacant', stance };
}

function stanceOf(role: State['role'], other: string | null): Place['stance'] {
  if (other === null) return [];
  const parts: readonly Sentence[] = [
    role === 'looking' ? shared('stance.votes') : shared('stance.follows', { name: other }),
  ];
  return role === 'looking' ? [...parts, tokenOf('vote', other)] : role === 'follows' ? parts : [];
}
