import { mapEntries, mapSize } from '../../../../engine/kernel/persistent-map';
import { toArray } from '../../../../engine/kernel/vector';
import { type TxnBody, utf8Length } from '../../../zookeeper/model/data/data-tree';
import { handlers } from '../../../zookeeper/model/leader-role';
import type { ServerContext } from '../../../zookeeper/model/state';
import { epochOf, hexZxid } from '../../../zookeeper/model/zxid';
import type { Call } from '../calls';
import { dateText, release } from '../shell/output';
import { isStandalone, membersText, portsOf } from '../tree/members';
import { mortals, subtree } from '../tree/walk';
import { noCounters, unusedCounters } from './counters';
import { bucketOf } from './tracker';
import {
  configOf,
  type Link,
  linkAt,
  linksOf,
  noTraffic,
  oneReceived,
  oneSent,
  putLink,
  type ServerTurn,
  serve,
  servingOf,
} from './turn';

// The simulation has no JVM and no files. So the words leave out what only those have, or report 0 for it.

type Lines = readonly string[];
const text = (lines: Lines): string => lines.map((line) => `${line}\n`).join('');

const words = {
  ruok: () => 'imok',
  isro: ({ context }) => ({ none: 'null', readOnly: 'ro', readWrite: 'rw' })[servingOf(context).mode],
  envi: () => text(['Environment:', `zookeeper.version=${release}`, 'host.name=localhost']),
  gtmk: () => '306',
  srvr: ({ context }) => text([...heading(context), ...summary(context)]),
  stat: ({ context }) => text([...heading(context), 'Clients:', ...clients(context, false), '', ...summary(context)]),
  cons: ({ context }) => text([...clients(context, true), '']),
  conf: ({ context }) => configuration(context),
  mntr: (turn) => text(Object.entries(metrics(turn)).map(([key, value]) => `zk_${key}\t${value}`)),
  dump: (turn) =>
    text(['SessionTracker dump:', ...sessions(turn.context), ...ephemerals(turn.context), ...connections(turn)]),
  wchs: ({ context }) => {
    const all = dataWatches(context);
    const paths = new Set(all.map(({ path }) => path)).size;
    return text([`${watchers(context).length} connections watching ${paths} paths`, `Total watches:${all.length}`]);
  },
  wchc: ({ context }) => {
    const pathsOf = (own: string): Lines =>
      dataWatches(context).flatMap(({ session, path }) => (session === own ? `\t${path}` : []));
    return text([...watchers(context).flatMap((session) => [session, ...pathsOf(session)]), '']);
  },
  wchp: ({ context }) => text([...grouped(dataWatches(context).map(({ session, path }) => [path, session])), '']),
  dirs: ({ context }) => text([`datadir_size: ${diskSize(context)}`, `logdir_size: ${diskSize(context)}`]),
  srst: (turn) => {
    serve(turn, { traffic: noTraffic, counters: noCounters });
    return text(['Server stats reset.']);
  },
  crst: (turn) => {
    for (const link of linksOf(turn.context)) putLink(turn, { ...link, traffic: noTraffic });
    return text(['Connection stats reset.']);
  },
} satisfies Readonly<Record<string, (turn: ServerTurn) => string>>;

export type Word = keyof typeof words;
export const fourLetterWords = Object.keys(words) as readonly Word[];
export const isWord = (word: string): word is Word => Object.hasOwn(words, word);

/** What a server prints for a four-letter word (FourLetterCommands). */
export function answerWord(turn: ServerTurn, word: Word): string {
  const { whitelist, features } = configOf(turn.context);
  const isListed = whitelist?.includes(word) !== false || word === 'srvr' || (word === 'isro' && features.readOnlyMode);
  if (!isListed) return text([`${word} is not executed because it is not in the whitelist.`]);
  const needsService = !['ruok', 'isro', 'envi', 'gtmk'].includes(word);
  const answer =
    needsService && servingOf(turn.context).mode === 'none'
      ? text(['This ZooKeeper instance is not currently serving requests'])
      : words[word](turn);
  // `srst` has just erased the count of its own question.
  const { traffic } = servingOf(turn.context);
  serve(turn, { traffic: oneSent(word === 'srst' ? traffic : oneReceived(traffic)) });
  return answer;
}

export function modeOf(context: ServerContext): string {
  if (servingOf(context).mode === 'readOnly') return 'read-only';
  if (isStandalone(configOf(context))) return 'standalone';
  return context.role?.type === 'leader' ? 'leader' : context.isObserver ? 'observer' : 'follower';
}

const heading = (context: ServerContext): Lines => [
  `Zookeeper version: ${release}`,
  ...(modeOf(context) === 'read-only' ? ['READ-ONLY mode; serving only read-only clients'] : []),
];

/** Java prints a whole double with `.0`. */
function averageOf({ latency: { sum, count } }: Link['traffic']): string {
  const average = Number((sum / Math.max(1, count)).toFixed(4));
  return Number.isInteger(average) ? `${average}.0` : String(average);
}

const outstandingIn = (context: ServerContext): number => linksOf(context).flatMap(({ queue }) => queue).length;
/** ZooKeeper counts the root twice, as `/` and as the empty path. */
const nodeCount = ({ tree }: ServerContext): number => tree.count + 1;

/** The connection that asks counts too. */
function summary(context: ServerContext): Lines {
  const { traffic, links } = servingOf(context);
  const sizes = proposalSizes(context);
  return [
    `Latency min/avg/max: ${traffic.latency.least}/${averageOf(traffic)}/${traffic.latency.most}`,
    ...[`Received: ${traffic.received + 1}`, `Sent: ${traffic.sent}`, `Connections: ${mapSize(links) + 1}`],
    ...[`Outstanding: ${outstandingIn(context)}`, `Zxid: ${hexZxid(context.lastProcessed)}`],
    ...[`Mode: ${modeOf(context)}`, `Node count: ${nodeCount(context)}`],
    ...(modeOf(context) === 'leader' ? [`Proposal sizes last/min/max: ${sizes.join('/')}`] : []),
  ];
}

/** The sizes of this leader's proposals in bytes: a header with a digest, then the fields. */
function proposalSizes({ stable, role }: ServerContext): readonly number[] {
  const epoch = role?.type === 'leader' ? role.epoch : 0;
  const sizes = toArray(stable.history).flatMap(({ zxid, body }) =>
    epochOf(zxid) === epoch ? 44 + bytesIn(body) : [],
  );
  return [
    sizes.at(-1) ?? -1,
    ...[Math.min, Math.max].map((best) => (sizes.length === 0 ? -1 : sizes.reduce((a, b) => best(a, b)))),
  ];
}

function bytesIn(body: TxnBody): number {
  if ('parts' in body)
    return body.parts.reduce((size, part) => size + bytesIn(part) + (body.type === 'multi' ? 8 : 0), 4);
  if (!('path' in body)) return 4;
  const acl = body.type === 'create' ? body.kind?.acl : body.type === 'setACL' ? body.acl : null;
  const entries = acl?.reduce((size, { scheme, id }) => size + 12 + scheme.length + id.length, 4) ?? 0;
  const data = 'data' in body ? 4 + utf8Length(body.data ?? '') : 0;
  return 4 + utf8Length(body.path) + data + entries + { create: 5, setData: 4, setACL: 4, delete: 0 }[body.type];
}

const addressOf = ({ ids, stream }: Link): string => `/${ids[0]?.id}:${40000 + ((stream?.connection ?? 0) % 20000)}`;
const asking = '/127.0.0.1:39999';

const shortNames: Partial<Record<Call['type'], string>> = {
  ...{ getData: 'GETD', setData: 'SETD', getChildren: 'GETC', getACL: 'GETA', setACL: 'SETA', addWatch: 'ADDW' },
  ...{ setWatches: 'SETW', getEphemerals: 'GETE', getAllChildrenNumber: 'GETACN', multiRead: 'MLTR' },
};

function clients(context: ServerContext, isFull: boolean): Lines {
  const lines = linksOf(context).map((link) => {
    const { queue, traffic, session, timeout, openedAt } = link;
    const { received, sent, latency, last } = traffic;
    const counts = [`queued=${queue.length}`, `recved=${received}`, `sent=${sent}`];
    const call = last === null ? 'SESS' : (shortNames[last.call.type] ?? last.call.type.slice(0, 4).toUpperCase());
    const more = [
      ...[`sid=${session}`, `lop=${call}`, `est=${Math.floor(openedAt)}`, `to=${timeout}`],
      ...[
        `lcxid=0x${Math.max(0, last?.xid ?? 0).toString(16)}`,
        `lzxid=${hexZxid(last?.zxid ?? context.lastProcessed)}`,
      ],
      ...[
        `lresp=${Math.floor(last?.answeredAt ?? openedAt)}`,
        `llat=${last ? Math.round(last.answeredAt - last.at) : 0}`,
      ],
      ...[`minlat=${latency.least}`, `avglat=${Math.floor(Number(averageOf(traffic)))}`, `maxlat=${latency.most}`],
    ];
    return ` ${addressOf(link)}[1](${[...counts, ...(isFull && session !== null ? more : [])].join()})`;
  });
  return [...lines, ` ${asking}[0](queued=0,recved=1,sent=0)`];
}

/** Each log file takes 64 MB, because ZooKeeper preallocates it. */
const diskSize = ({ durable }: ServerContext): number => durable.files.length * (64 * 1024 * 1024 + 16);

function configuration(context: ServerContext): string {
  const config = configOf(context);
  const { tickTime, maxClientCnxns, minSessionTimeout, maxSessionTimeout, initLimit, syncLimit } = config;
  const ports = portsOf(context.self);
  const [folder, size] = [`/data/${context.self}/version-2`, diskSize(context)];
  const lines = (values: object): string => text(Object.entries(values).map(([key, value]) => `${key}=${value}`));
  const own = lines({
    ...{ clientPort: ports.client, secureClientPort: -1, dataDir: folder, dataDirSize: size },
    ...{ dataLogDir: folder, dataLogSize: size, tickTime, maxClientCnxns, minSessionTimeout, maxSessionTimeout },
    ...{ clientPortListenBacklog: -1, serverId: isStandalone(config) ? 0 : context.self },
  });
  if (isStandalone(config)) return own;
  const peer = lines({
    ...{ initLimit, syncLimit, electionAlg: 3, electionPort: ports.election, quorumPort: ports.quorum },
    peerType: Number(context.isObserver),
  });
  return `${own}${peer}membership: \n${membersText(servingOf(context).members)}`;
}

function metrics({ context, now }: ServerTurn): Readonly<Record<string, string | number>> {
  const { traffic, links, watches, tracked, syncs, since, members, counters } = servingOf(context);
  const [last = -1, least = -1, most = -1] = proposalSizes(context);
  const mode = modeOf(context);
  const activity = { leader: 'leading', follower: 'following', observer: 'observing' }[mode];
  const learners = mode === 'leader' ? handlers(context) : [];
  const synced = learners.filter(({ stage }) => stage === 'upToDate');
  const followers = synced.filter(({ isObserver }) => !isObserver);
  const voting = followers.filter(({ sid }) => members.voters.includes(sid));
  return {
    ...{ version: release, server_state: mode, ...(activity && { peer_state: `${activity} - broadcast` }) },
    ephemerals_count: owned(context).length,
    ...{ num_alive_connections: mapSize(links) + 1, avg_latency: averageOf(traffic) },
    ...{ outstanding_requests: outstandingIn(context), znode_count: nodeCount(context) },
    ...{
      global_sessions: mapSize(context.tree.sessions),
      packets_sent: traffic.sent,
      packets_received: traffic.received + 1,
    },
    watch_count: [...mapEntries(watches.data), ...mapEntries(watches.children)].flatMap(([, list]) => list).length,
    ...{ min_latency: traffic.latency.least, max_latency: traffic.latency.most },
    approximate_data_size: subtree('/', context.tree.root).reduce(
      (sum, { path, node }) => sum + path.length + node.dataLength,
      0,
    ),
    local_sessions: [...mapEntries(tracked)].filter(([, { isLocal }]) => isLocal).length,
    ...{ uptime: Math.round(now - since), ...(activity && { quorum_size: members.voters.length }) },
    ...(mode === 'leader' && {
      ...{ learners: learners.length, synced_followers: voting.length, pending_syncs: syncs.length },
      ...{
        synced_non_voting_followers: followers.length - voting.length,
        synced_observers: synced.length - followers.length,
      },
      ...{
        last_proposal_size: last,
        min_proposal_size: least,
        max_proposal_size: most,
        leader_uptime: Math.round(now - since),
      },
    }),
    ...(mode === 'observer' && context.role?.type === 'learner' && { observer_master_id: context.role.leader }),
    ...{ connection_drop_probability: '0.0', ...counters },
    ...Object.fromEntries(unusedCounters.map((name) => [name, 0])),
  };
}

/** These three words do not show the watches on children. */
const watchers = (context: ServerContext): Lines =>
  linksOf(context).flatMap(({ session, hasWatched }) => (hasWatched ? (session ?? '') : []));

const dataWatches = (context: ServerContext) =>
  [...mapEntries(servingOf(context).watches.data)].flatMap(([path, list]) =>
    list.map(({ link }) => ({ path, session: linkAt(context, link)?.session ?? '' })),
  );

type Pair = readonly [heading: string, item: string];

/** Each heading once, with its items below it. */
const grouped = (pairs: readonly Pair[], title = (heading: string, _: number): string => heading): Lines =>
  [...new Set(pairs.map(([heading]) => heading))].flatMap((heading) => {
    const items = pairs.filter((pair) => pair[0] === heading).map(([, item]) => `\t${item}`);
    return [title(heading, items.length), ...items];
  });

function buckets(name: string, items: readonly (readonly [at: number, item: string])[]): Lines {
  const pairs = items.toSorted(([a], [b]) => a - b).map(([at, item]): Pair => [dateText(at), item]);
  const title = `${name} Sets (${new Set(items.map(([at]) => at)).size})/(${items.length}):`;
  return [title, ...grouped(pairs, (date, count) => `${count} expire at ${date}:`)];
}

function sessions(context: ServerContext): Lines {
  const tracked = [...mapEntries(servingOf(context).tracked)];
  if (context.role?.type === 'leader')
    return buckets(
      'Session',
      tracked.map(([id, { expiresAt }]) => [expiresAt, id]),
    );
  const all = [...mapEntries(context.tree.sessions)];
  return [`Global Sessions(${all.length}):`, ...all.map(([id, timeout]) => `${id}\t${timeout}ms`)];
}

const owned = ({ tree }: ServerContext): readonly Pair[] =>
  mortals(tree.root).flatMap(({ path, node }): Pair[] =>
    node.ephemeralOwner === 0 ? [] : [[`${node.ephemeralOwner}:`, path]],
  );

const ephemerals = (context: ServerContext): Lines => [
  'ephemeral nodes dump:',
  `Sessions with Ephemerals (${new Set(owned(context).map(([session]) => session)).size}):`,
  ...grouped(owned(context)),
];

/** The timeout of a connection without a session, and the width of the buckets of all connections, in milliseconds. */
const connectionTimeout = 10_000;

function connections({ context, now }: ServerTurn): Lines {
  const item = (address: string, session: string | null, due: number) =>
    [bucketOf(due, connectionTimeout), `ip: ${address} sessionId: ${session ?? '0x0'}`] as const;
  const all = linksOf(context).map((link) =>
    item(addressOf(link), link.session, (link.traffic.last?.at ?? link.openedAt) + link.timeout),
  );
  return ['Connections dump:', ...buckets('Connections', [item(asking, null, now + connectionTimeout), ...all])];
}
