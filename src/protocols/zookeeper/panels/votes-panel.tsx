import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Contest } from '../../../engine/kernel/contest';
import type { ProcessId } from '../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../engine/kernel/world';
import { ContestTable } from '../../../ui/caption/contest-table';
import { TokenSign } from '../../../ui/panels/token-sign';
import { contextOf } from '../explain/ensemble';
import { contestIn } from '../explain/story/election-claims';
import { beats } from '../explain/story/overview';
import type { Election, ServerContext, ZooKeeper } from '../model/state';
import { type Box, ballotRows, tally } from './ballot-rows';
import type { ZooKeeperPanelProps } from './zookeeper-panel';
import { ZxidText } from './zxid-text';

/** Which vote has won on a server, the ballots that it has received, and how many it still needs. Those that count for its own vote are solid. */
export function VotesPanel({ process, world, before, trace }: ZooKeeperPanelProps): JSX.Element {
  const t = useWords();
  const context = contextOf(process);
  if (context === null) return <p className="panel-note">{t('zookeeper.panel.votes.down')}</p>;
  const earlier = before === null ? null : (contextOf(processOf(before, process.id))?.election ?? null);
  const contest = contestOf(world, context.election);
  const nameOf = (id: ProcessId): string => (id < 0 ? '–' : nameIn(trace, id));
  return (
    <>
      {contest === null ? null : (
        <>
          <ContestTable contest={contest} />
          <p className="panel-note">FastLeaderElection.totalOrderPredicate</p>
        </>
      )}
      {(['received', 'outOfElection'] as const).map((box) => (
        <BallotBox key={box} box={box} election={context.election} before={earlier} nameOf={nameOf} />
      ))}
      <Count context={context} />
    </>
  );
}

/**
 * Why the best vote that a server has seen beats the others. A server that joins an existing leader does not compare votes, so
 * its own can be the best one. Then no comparison explains its decision.
 */
function contestOf(world: World<ZooKeeper>, { initial, received, proposal, decided }: Election): Contest | null {
  const votes = [proposal, initial, ...Object.values(received)];
  const best = votes.reduce((winner, vote) => (beats(world, vote, winner) ? vote : winner));
  return decided !== null && decided.leader !== best.leader ? null : contestIn(world, votes, best);
}

function Count({ context }: { readonly context: ServerContext }): JSX.Element {
  const t = useWords();
  const { have, need, isQuorum } = tally(context);
  const text = need === null ? (isQuorum ? 'weightedQuorum' : 'weighted') : isQuorum ? 'quorum' : 'count';
  return <p className="panel-note">{t(`zookeeper.panel.votes.${text}`, { have, need })}</p>;
}

interface BallotBoxProps {
  readonly box: Box;
  readonly election: Election;
  readonly before: Election | null;
  readonly nameOf: (id: ProcessId) => string;
}

const columns = ['peerEpoch', 'zxid', 'round'] as const;

function BallotBox({ box, election, before, nameOf }: BallotBoxProps): JSX.Element | null {
  const t = useWords();
  const rows = ballotRows(box, election, before);
  if (rows.length === 0) return null;
  return (
    <table>
      <caption title={t(`zookeeper.panel.votes.${box}.long`)}>{t(`zookeeper.panel.votes.${box}`)}</caption>
      <thead>
        <tr>
          <td colSpan={2} />
          {columns.map((column) => (
            <th key={column} scope="col">
              {t(`zookeeper.panel.votes.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ voter, ballot: { leader, zxid, peerEpoch, electionEpoch }, supports, change }) => (
          <tr key={voter} className={change === 'same' ? undefined : 'is-changed'}>
            <th scope="row">
              {nameOf(voter)}
              {supports && ' ✓'}
            </th>
            <td>
              <span className="visually-hidden">{nameOf(leader)}</span>
              <TokenSign token={{ form: 'vote', label: nameOf(leader), era: 'vacant', final: false, wave: '' }} />
            </td>
            <td>{peerEpoch < 0 ? '–' : peerEpoch}</td>
            <td>
              <ZxidText zxid={zxid} />
            </td>
            <td>{electionEpoch}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
