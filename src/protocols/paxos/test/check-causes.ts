import { answersText, falseCauses } from '../../shared/test/causes';
import { newestOf } from '../model/ballots';

/** A cause has only what the promises have reported to its process. */
export const checkCauses = (play) =>
  falseCauses(
    play,
    ['mustPropose', 'mustKeep', 'finishes', 'proposesNo', 'keepsYes', 'keepsNo'],
    ({ own, name, claim }) => variants[play.trace.protocol.id](own.state.context, name, claim.says.values),
  );

const variants = {
  paxos: (
    {
      proposer: {
        promises,
        wanted,
        proposal: { value },
      },
    },
    name,
  ) => {
    const start = wanted === null || wanted === value ? 'must keep' : `${wanted} →`;
    return promises
      .filter(({ accepted }) => accepted?.value === value)
      .map(({ from }) => `${start} ${value} (${name(from)} had accepted ${value})`);
  },
  'multi-paxos': ({ lead, stable }, name, { slot, value }) =>
    lead.promises
      .filter(({ votes }) => votes[slot - stable.slots.open]?.value === value)
      .map(({ from }) => `slot ${slot} → ${value} (${name(from)} had accepted ${value})`),
  'fast-paxos': ({ proposer: { promises, proposal } }) => {
    const reports = promises.flatMap(({ accepted }) => accepted ?? []);
    const values = reports.filter(({ ballot }) => ballot === newestOf(reports).ballot).map(({ value }) => value);
    const count = (value) => values.filter((each) => each === value).length;
    const heard = [...new Set(values)].sort().sort((a, b) => count(b) - count(a));
    const texts = heard.map((value) => `${value} (${count(value)} vote${count(value) > 1 ? 's' : ''})`);
    return [`${texts.join(' ')} → ${proposal.value} (may be chosen)`];
  },
  'paxos-commit': ({ config, promises }, name) => {
    const found = (i) =>
      ({ prepared: 'Yes', aborted: 'No' })[newestOf(promises.flatMap(({ votes }) => votes[i] ?? []))?.value];
    return [
      answersText(
        config.participants.map((id, i) => [name(id), found(i)]),
        'no vote found',
      ),
    ];
  },
};
