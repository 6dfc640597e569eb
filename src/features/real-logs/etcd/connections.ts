import { groupBy } from '../../../engine/kernel/group-by';
import { type Finding, known } from '../model/account';
import { anyOf, type Series, wordingOf } from '../model/alarm-rules';
import { distinct, linesOf } from '../model/log';
import type { Lines } from './lines';
import { membersOf } from './members';
import { say } from './say';

type Fault = readonly [kind: Finding['kind'], variant: string, pattern: RegExp];

// The errors are those of Go's net, crypto/tls and crypto/x509, and of etcd's transport/listener_tls.go.
// Of the variants of one kind, the first that a peer has is told, so those that name a reason come first.
const faults: readonly Fault[] = [
  ['connection-refused', 'dial', /dial tcp \S+ (?:\w+: )?(?:connection refused|No connection could be made)/],
  ['connection-timeout', 'dial', /dial tcp \S+ (?:\w+: )?(?:i\/o timeout|(?:connection|operation) timed out)/],
  ['connection-timeout', 'lookup', /dial tcp: i\/o timeout/],
  // A timeout on a stream that has worked belongs to the diagnosis `silent`.
  [
    'connection-timeout',
    'answer',
    /(?:could not connect|prober detected|failed to (?:dial|reach)|get (?:the )?version|cluster response).*(?:read tcp \S+ i\/o|TLS handshake) timeout/,
  ],
  ['bad-certificate', 'expired', /x509: certificate has expired/],
  ['bad-certificate', 'authority', /x509: certificate signed by unknown authority/],
  [
    'bad-certificate',
    'name',
    /x509: certificate (?:is valid for|is not valid for any|relies on legacy)|contain any IP SANs|does not match any of DNSNames/,
  ],
  ['bad-certificate', 'usage', /x509: certificate specifies an incompatible key usage/],
  ['bad-certificate', 'missing', /client didn't provide a certificate/],
  // A "remote error" is an alert from the other side, so it is about the certificate of the writer.
  ['bad-certificate', 'own', /remote error: (?:tls: )?(?:\w+ )?certificate/],
  ['bad-certificate', 'other', /x509: |client certificate authentication failed|certificate serial \w+ revoked/],
];

export const failedConnection = anyOf(...faults.map(([, , pattern]) => pattern));

/** In these errors, it is a name server or a proxy that fails. */
const elsewhere = /dial tcp: lookup |proxyconnect /;

function faultOf(alarm: Series): Fault | undefined {
  const wording = wordingOf(alarm);
  return elsewhere.test(wording) ? undefined : faults.find(([, , pattern]) => pattern.test(wording));
}

/** One finding for each kind of fault and each peer. The lines without a peer's id share one, which names their addresses. */
export function connectionFindings(open: readonly Series[], log: Lines): readonly Finding[] {
  const failed = open
    .filter((each) => (each.peer !== null || each.addresses.length > 0) && faultOf(each) !== undefined)
    .sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  if (failed.length === 0) return [];
  const nameOf = namesIn(failed, log);
  return [...groupBy(failed, (each) => `${faultOf(each)?.[0]} ${each.peer}`).values()].flatMap((ofPeer) => {
    const fault = faults.find((each) => ofPeer.some((alarm) => faultOf(alarm) === each));
    const same = ofPeer.filter((alarm) => faultOf(alarm) === fault);
    const [first] = same;
    if (fault === undefined || first === undefined) return [];
    const [kind, variant] = fault;
    const own = same.filter(({ by, quotes }) => by === first.by && quotes[0]?.file === first.quotes[0]?.file);
    const values = {
      by: first.by === null ? 'nameless' : nameOf(first.by),
      others: first.peer === null ? distinct(own.flatMap(({ addresses }) => addresses)) : [nameOf(first.peer)],
    };
    const topic = variant === 'own' || variant === 'missing' ? `${kind}.${variant}` : kind;
    return {
      kind,
      id: first.peer,
      at: first.at ?? 0,
      says: say(topic, values),
      because: say(`${kind}.${variant}.because`),
      advice: say(`${kind}.advice`),
      lesson: 'reads-and-members',
      proof: known(linesOf(same)),
      explains: same.flatMap(({ quotes }) => quotes[0]?.id ?? []),
    };
  });
}

/** The history does not know a member that only alarms name, so its short name can be that of another one. */
function namesIn(alarms: readonly Series[], log: Lines): (id: string) => string {
  const { nameOf } = membersOf(log);
  const ids = distinct(alarms.flatMap(({ by, peer }) => [by, peer]).filter((id) => id !== null));
  const byName = groupBy(ids, nameOf);
  return (id) => (byName.get(nameOf(id))?.length === 1 ? nameOf(id) : id);
}
