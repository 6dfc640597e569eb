import { falseCauses } from '../../shared/test/causes';
import { contextOf } from '../explain/ensemble';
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
    const compare = (a, b) => {
      const row = (title, key, text = String) =>
        a[key] > b[key] && `${title} ${text(a[key])} (${favourite}) > ${text(b[key])} (${name(b.leader)})`;
      const byId = (note) => a.leader > b.leader && `${favourite} > ${name(b.leader)}; ${note}`;
      if (world.setup.config.variant === 'paper') return byId('only the id counts');
      if (a.peerEpoch !== b.peerEpoch) return row('epoch (counts first)', 'peerEpoch');
      return a.zxid === b.zxid ? byId('by id, all else equal') : row('zxid (same epoch)', 'zxid', shortZxid);
    };
    return winners.flatMap((winner) => votesOf(own).map((vote) => compare(winner, vote)));
  });
