import { deepStrictEqual as equal, ok } from 'node:assert';
import { isDeepStrictEqual } from 'node:util';
import { actorOf } from '../../../../engine/kernel/run';
import { at } from '../../../../engine/kernel/vector';
import { positionOf } from '../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../ui/panels/sheet';
import { contextOf } from '../../../zookeeper/explain/ensemble';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { ballotBoxes, isOpen } from '../../../zookeeper/panels/inside/votes/ballot-boxes';

export function checkEnsemble(moment: SheetMoment<ZooKeeper>): void {
  const { world, before } = moment;
  const step = at(moment.trace.steps, moment.step);
  for (const [i, box] of ballotBoxes(moment).entries()) {
    const server = world.processes[i];
    const election = contextOf(server)?.election;
    equal(box.status === 'down', election === undefined);
    if (!isOpen(box)) continue;
    equal([box.status, box.round], [server.status, election.round]);
    equal(box.verdict === 'majority', server.state.value.looking === 'finalizing');
    equal(['decided', 'settled'].includes(box.verdict), election.decided !== null);
    if (box.verdict === 'tooFew' && box.need !== null) ok(box.supporters.length < box.need);
    equal(box.slots.filter(({ ballot }) => ballot).length, Object.keys(election[box.box]).length);
    for (const { voter, ballot, isNew, replaced, isCut } of box.slots) {
      const old = contextOf(before?.processes[i])?.election[box.box][voter];
      equal(ballot, election[box.box][voter] ?? null);
      equal(isNew, ballot !== null && !isDeepStrictEqual(ballot, old));
      equal(isCut, Boolean(world.links[positionOf(world, voter)]?.[i].cut));
      if (replaced !== null) equal(replaced, old.leader);
      if (box.supporters.includes(voter)) equal(ballot.leader, box.candidate);
    }
    // The server's own account of its count.
    for (const { rule, facts } of step && actorOf(step) === box.id ? step.effects : [])
      if (rule === 'votes-quorum' || rule === 'leader-exists')
        equal([box.candidate, box.supporters, box.isQuorum], [facts.leader, facts.supporters, true]);
  }
}
