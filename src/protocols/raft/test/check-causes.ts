import { arrivalIn } from '../../../engine/kernel/run';
import { at } from '../../../engine/kernel/vector';
import { processOf } from '../../../engine/kernel/world';
import { falseCauses } from '../../shared/test/causes';
import { stableOf } from '../explain/cluster';
import { lastPosition } from '../model/log';

export const checkCauses = (play) =>
  falseCauses(play, ['refuses', 'rivals', 'split'], ({ trace, step, claim, before, world, own, name }) => {
    const { term, votedFor, log } = stableOf(own);
    const { from, message } = arrivalIn(at(trace.steps, step)) ?? {};
    const row = (title, a, b, other) => [a > b && `${title} ${a} (${name(own.id)}) > ${b} (${name(other)})`];
    if (claim.kind === 'givesUp') {
      const old = stableOf(processOf(before, claim.actor)).term;
      return from === own.id && !message.granted ? row('old request: term', message.term, old, claim.actor) : [];
    }
    if (claim.contest) {
      const [mine, theirs] = [lastPosition(log), message.last];
      return mine.term === theirs.term
        ? row('same last term, last index', mine.index, theirs.index, from)
        : row('newer log: last term', mine.term, theirs.term, from);
    }
    const hasAsked = (each) =>
      claim.kind === 'refuses' ? each.id === from : stableOf(each).term === term && stableOf(each).votedFor === each.id;
    return world.processes
      .filter((each) => each.id !== votedFor && hasAsked(each))
      .map(({ id }) => `already voted ${name(votedFor)} (no vote for ${name(id)} in term ${term})`);
  });
