import type { CardField, CardGroup, StartBoard, TypedCard } from '../../../../engine/contract/start-board';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { slice } from '../../../../engine/kernel/vector';
import { boardOf, highestOf, unlessDefault } from '../../../shared/board';
import { entriesOf as loggedIn } from '../../model/data/log-files';
import type { Transaction } from '../../model/messages';
import type { ZooKeeper } from '../../model/state';
import { maxEpoch, noZxid, shortZxid, type Zxid, zxidOf } from '../../model/zxid';
import { maxLog, zxidRangeIn } from './disk-reader';
import { serverName } from './server-names';
import { maxServers } from './setup-reader';
import { writeZxids } from './setup-writer';
import { currentEpochsOf, entriesOf } from './typed-logs';
import { notation } from './typed-zxids';

const fields: readonly CardField[] = [
  { kind: 'number', key: 'currentEpoch', label: 'zookeeper.board.currentEpoch' },
  { kind: 'number', key: 'acceptedEpoch', label: 'zookeeper.board.acceptedEpoch' },
  { kind: 'rare', key: 'snapshot', label: 'zookeeper.board.snapshot' },
];

export const board: StartBoard = boardOf<ZooKeeper>({
  hint: 'zookeeper.board.hint',
  log: { key: 'log', label: 'builder.index', example: '1.1 1.2 2.1', most: maxLog, notation, entriesOf },
  nonVoters: 'observers',
  groups: ({ config: { voters, observers } }) => [
    { ...group('servers', voters), least: 1, most: maxServers - observers.length },
    { ...group('observers', observers), least: 0, most: maxServers - voters.length },
  ],
  textsOf({ id, stable }, { processes, config }) {
    const { currentEpoch, acceptedEpoch, history, snapshot, files } = stable;
    const epochs = currentEpochsOf(
      processes.map((each) => ({
        zxids: Array.from(slice(each.stable.history), ({ zxid }) => zxid),
        isVoter: config.voters.includes(each.id),
      })),
    );
    return {
      currentEpoch: unlessDefault(currentEpoch, epochs[processes.findIndex((each) => each.id === id)] ?? 0),
      acceptedEpoch: unlessDefault(acceptedEpoch, Math.max(...processes.map((each) => each.stable.currentEpoch))),
      log: textOf(loggedIn(stable, files)),
      ...(snapshot.length > 0 && { snapshot: textOf(slice(history, 0, snapshot.length)) }),
    };
  },
  write(cards, { config }) {
    const voters = config.voters.map(serverName);
    const epochs = currentEpochsOf(
      cards.map((card) => ({ zxids: zxidsOn(card), isVoter: voters.includes(card.name) })),
    );
    // A quorum has accepted every epoch that has begun. Otherwise the next leader could take the same epoch again.
    const acceptedEpoch = highestOf(
      cards.map((card, i) => card.texts.currentEpoch ?? epochs[i]),
      maxEpoch,
    );
    const disks = cards.map((card, i) => [
      card.name,
      { currentEpoch: epochs[i], acceptedEpoch, ...card.texts, log: card.entries },
    ]);
    return { disks: Object.fromEntries(disks) };
  },
});

const group = (key: string, ids: readonly ProcessId[]): Omit<CardGroup, 'least' | 'most'> => ({
  key,
  label: `zookeeper.board.${key}`,
  names: ids.map(serverName),
  fields,
  hasLog: true,
});

/** A last zxid such as 2.0 is no entry, but it names the epoch. */
const zxidsOn = ({ entries, texts: { log = '', snapshot = '' } }: TypedCard): readonly Zxid[] =>
  [...entries, log, ...snapshot.split(/[\s,]+/)].map((word) => zxidRangeIn(word)?.last ?? noZxid);

const longestWithoutRanges = 16;

function textOf(transactions: Iterable<Transaction>): string {
  const zxids = Array.from(transactions, ({ zxid }) => zxid);
  const text = (zxids.length > longestWithoutRanges ? writeZxids(zxids) : zxids.map(shortZxid)).join(' ');
  // A single zxid would get a past.
  return zxids.length === 1 && zxids[0] !== zxidOf(1, 1) ? `${text}..${text}` : text;
}
