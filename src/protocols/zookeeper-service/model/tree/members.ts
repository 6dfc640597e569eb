import { processId } from '../../../../engine/kernel/ids';
import { type DataTree, findNode, type TxnBody, withConfig } from '../../../zookeeper/model/data/data-tree';
import { configPath } from '../../../zookeeper/model/data/znode-path';
import { noZxid, startsEpoch, type Zxid } from '../../../zookeeper/model/zxid';
import type { Member } from '../calls';
import type { Members, ServiceConfig } from '../state';

/** All servers run on one host, so each has its own ports. */
export const portsOf = (id: number) => ({ client: 21810 + id, quorum: 28880 + id, election: 38880 + id });

export const firstMembers = ({ voters, observers }: ServiceConfig): Members => ({ version: noZxid, voters, observers });

/** Whether no `reconfig` has made these members. Their version is 0, or with `reconfigEnabled` the zxid of the first leader. */
export const areFirst = ({ version }: Members): boolean => startsEpoch(version);

/** No transaction writes the version of the first members, so each server puts it into its tree (initConfigInZKDatabase). */
export function withFirstVersion(tree: DataTree, members: Members): DataTree {
  if (members.version === noZxid || !areFirst(members)) return tree;
  const isFirst = startsEpoch(findNode(tree, configPath)?.mzxid ?? noZxid);
  return isFirst ? withConfig(tree, { text: membersText(members), time: 0, zxid: members.version }) : tree;
}

export const isStandalone = ({ voters, observers, spares, features }: ServiceConfig): boolean =>
  features.standaloneEnabled && voters.length + observers.length + spares.length === 1;

export const listOf = ({ voters, observers }: Members): readonly Member[] =>
  [...voters, ...observers].toSorted((a, b) => a - b).map((id) => ({ id, isObserver: observers.includes(id) }));

export function membersOf(list: readonly Member[], version: Zxid): Members {
  const ids = (isObserver: boolean) =>
    list.flatMap((member) => (member.isObserver === isObserver ? processId(member.id) : [])).sort((a, b) => a - b);
  return { version, voters: ids(false), observers: ids(true) };
}

export function serverLine({ id, isObserver }: Member): string {
  const { quorum, election } = portsOf(id);
  return `server.${id}=127.0.0.1:${quorum}:${election}:${isObserver ? 'observer' : 'participant'}`;
}

/** The data of `/zookeeper/config` (QuorumMaj.toString). */
export const membersText = (members: Members): string =>
  [...listOf(members).map(serverLine), `version=${members.version.toString(16)}`].join('\n');

/** Reads `4`, `S4`, `4=host:2888:3888:observer;2181` or a line of zoo.cfg. Null if it is none of these. */
export function readMember(text: string): Member | null {
  const [, id, rest = ''] = /^(?:server\.|s)?(\d{1,5})((?:[=:].*)?)$/i.exec(text) ?? [];
  return id === undefined ? null : { id: Number(id), isObserver: /[=:]observer\b/.test(rest) };
}

/** The members that a transaction sets. Null if it is not a reconfiguration. */
export function membersIn(body: TxnBody, zxid: Zxid): Members | null {
  // Only a reconfiguration has this version.
  if (body.type !== 'setData' || body.path !== configPath || body.version !== -1) return null;
  return membersOf(
    (body.data ?? '').split('\n').flatMap((line) => readMember(line) ?? []),
    zxid,
  );
}
