import type { TextValue, Translate } from '../../../../../engine/i18n/translator';
import type { ProcessId } from '../../../../../engine/kernel/ids';
import { nameIn, type World } from '../../../../../engine/kernel/world';
import type { Detail } from '../../../../../ui/views/inside/tappable';
import type { Ballot, ZooKeeper } from '../../../model/state';
import { shortZxid } from '../../../model/zxid';
import { type BallotBox, isOpen, type OpenBox } from './ballot-boxes';

export interface Wording {
  say(key: string, values?: Readonly<Record<string, TextValue>>): string;
  name(id: ProcessId): string;
  /** What a ballot says besides its candidate. */
  fields(ballot: Ballot): string;
  ballot(box: OpenBox, voter: ProcessId, ballot: Ballot): Detail;
  verdict(box: BallotBox): string;
  describe(box: BallotBox): string;
}

export function wordingOf(t: Translate, world: World<ZooKeeper>): Wording {
  const say: Wording['say'] = (key, values) => t(`inside-votes.${key}`, values);
  const name: Wording['name'] = (id) => (id < 0 ? '–' : nameIn(world, id));
  const fields: Wording['fields'] = ({ state, peerEpoch, zxid }) => {
    if (state !== 'LOOKING') return state;
    // In the paper, a vote names no history.
    return world.setup.config.variant === 'paper' ? '' : say('fields', { epoch: peerEpoch, zxid: shortZxid(zxid) });
  };
  const verdict: Wording['verdict'] = (box) => {
    if (!isOpen(box)) return say(box.status);
    const { supporters, need, candidate } = box;
    return say(`verdict.${box.verdict}`, {
      have: supporters.length,
      need,
      isWeighted: need === null,
      name: name(candidate),
    });
  };
  return {
    say,
    name,
    fields,
    verdict,
    ballot: (box, voter, ballot) => ({
      name: say(voter === box.id ? 'ownVote' : 'told', { from: name(voter), to: name(box.id) }),
      sentence: [
        say('vote', { name: name(ballot.leader) }),
        say('round', { round: ballot.electionEpoch }),
        fields(ballot),
      ]
        .filter((part) => part !== '')
        .join(' · '),
    }),
    describe: (box) => {
      const votes = (isOpen(box) ? box.slots : []).flatMap(({ voter, ballot }) =>
        ballot ? say('voted', { from: name(voter), name: name(ballot.leader) }) : [],
      );
      return say('description', { name: name(box.id), parts: [verdict(box), ...votes] });
    },
  };
}
