import { falseCauses } from '../../shared/test/causes';
import { contextOf } from '../explain/ensemble';
import { reportsWholeLog } from '../explain/story/basis';
import { shortZxid } from '../model/zxid';

/** A cause compares the vote for the favourite with one that its card has cast. */
export const checkCauses = (play, serversIn) =>
  falseCauses(play, ['best'], ({ world, claim: { says }, own, name }) => {
    const votesOf = (server) =>
      [contextOf(server)?.election ?? []].flat().flatMap((each) => [each.initial, each.proposal]);
    const favourite = says.values.leader ?? says.values.name;
    const winners = serversIn(world)
      .processes.flatMap(votesOf)
      .filter(({ leader }) => leader >= 0 && name(leader) === favourite);
    const tie = reportsWholeLog(world.setup.rulesOff) ? 'same log, and' : 'same zxid, and';
    const compare = (a, b) => {
      const row = (title, key, text = String) =>
        a[key] > b[key] && `${title} ${text(a[key])} (${favourite}) > ${text(b[key])} (${name(b.leader)})`;
      const byId = (note) => a.leader > b.leader && `${note} ${favourite} > ${name(b.leader)}`;
      if (world.setup.config.variant === 'paper') return byId('only the id counts:');
      if (a.peerEpoch !== b.peerEpoch) return row('counts first: epoch', 'peerEpoch');
      return a.zxid === b.zxid ? byId(tie) : row('same epoch, zxid', 'zxid', shortZxid);
    };
    return winners.flatMap((winner) => votesOf(own).map((vote) => compare(winner, vote)));
  });
