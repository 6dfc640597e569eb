import { rewind, worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import type { PlayChecker } from '../../shared/test/play';
import { logOf } from '../../zookeeper/explain/ensemble';
import { parseZxid } from '../../zookeeper/model/zxid';
import { checkPlay as checkServers } from '../../zookeeper/test/check-play';
import { ensembleWorld } from '../explain/story/ensemble-past';
import { service } from '../model/protocol';
import { clientsIn } from '../model/servers-only';
import type { Service } from '../model/state';
import * as ownKeys from './key-truths';
import { falseIn } from './properties/truths';

/** Checks a play of ZooKeeper, with or without clients. */
export const checkPlay: PlayChecker<Service> = (play) =>
  play.trace.protocol.id === service.id
    ? [...checkServers(play, ensembleWorld, ownKeys), ...checkClients(play), ...checkSessionWrites(play)]
    : checkServers(play);

/** These speak of a client that has no card. */
const unseenClient =
  /^story\.act\.request$|story\.(claim|because)\.(unknown|notServing|lostClient|lostWrite|left\.withClient)$/;

/** These tell a state, which must still hold if the story rests on them. */
const states = /^(serving|rejoins|connected\..*|disconnected)$/;

const checkClients: PlayChecker<Service> = ({ trace, scenes }) =>
  scenes.flatMap(({ step, claim }, i) => {
    if (claim.step === undefined) return [];
    const moment = { past: rewind(trace, claim.step), before: worldAt(trace, claim.step - 1) };
    const isOwn = claim.says.id.startsWith('zookeeper.service.');
    const rests = i === scenes.length - 1 && states.test(claim.kind);
    const hasCard = clientsIn(moment.before).some(({ incarnation }) => incarnation > 0);
    return [
      ...(isOwn ? falseIn(claim, moment) : []),
      ...(rests ? falseIn(claim, { ...moment, past: trace }) : []),
      ...[claim.says, claim.because].filter((each) => hasCard && unseenClient.test(each?.id)),
    ].map(({ id }) => `step ${step}: false: ${id}`);
  });

/** The user takes a write for their own, unless the story says that it belongs to a session. */
const checkSessionWrites: PlayChecker<Service> = ({ trace, scenes }) =>
  scenes.flatMap(({ step, claim: { kind, says, because } }) => {
    if (!/^(proposed|pending|unheard|committed|lost|survives)$/.test(kind)) return [];
    const first = parseZxid(says.values.zxid);
    const isSession = ensembleWorld(worldAt(trace, step))
      .processes.flatMap((server) => toArray(logOf(server)))
      .some(({ zxid, body }) => zxid >= first && zxid < first + (says.values.count ?? 1) && /Session$/.test(body.type));
    return isSession === because.id.endsWith('sessionWrite') ? [] : [`step ${step}: whose write: ${says.id}`];
  });
