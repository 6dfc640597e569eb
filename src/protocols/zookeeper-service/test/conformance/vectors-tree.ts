import { refusedPaths } from '../../../zookeeper/test/conformance/data-tree-vectors';
import { digestOf } from '../../model/tree/acl';
import { quotaText, readQuota } from '../../model/tree/quota';
import { bytes } from './errors';
import { outside, type Row, rowOf } from './report';
import { times, vectorsWith } from './vector';

const inBase = (id: string, title: string): Row =>
  outside(id, title, 'no client can cause it: see the report of the package zookeeper');
const numbers = 'the kind of a znode is a field here, not a part of the number of its owner';
const files = 'log files have no sizes in bytes here';
const all = 'world:anyone:cdrwa';

/** Groups E and K. */
export function treeVectors(): readonly Row[] {
  const clients = { A: { servers: [1] }, B: { servers: [3], raw: true } };
  const vector = vectorsWith({ clients, config: { extendedTypesEnabled: true, checkInterval: 100 } });
  return [
    outside('E01', 'a request that cannot be read', bytes),
    vector('E02', 'setData on the empty path', ['B set "" x => BADARGUMENTS']),
    vector('E04', 'a failed multi leaves no change behind', [
      'A create -p /foo/bar',
      'A multi set /foo x ; delete /foo => OK ; NOTEMPTY',
      'A set -v 0 /foo y => version=1',
    ]),
    vector('E05', 'version 0, expected 0', ['A create /foo', 'A set -v 0 /foo x => version=1']),
    inBase('E07', 'the smallest version, expected the same'),
    inBase('E08', 'version -2, expected the same'),
    vector('E10', 'version 0, expected 1', ['A create /foo', 'A set -v 1 /foo x => BADVERSION']),
    vector('E11', 'closing a session deletes its znodes', [
      'A create -e /foo',
      'A create -e /bar',
      'A close',
      'B ls / => zookeeper',
    ]),
    vector('E13', 'a child watch on the root', ['A ls -w /', 'B create /xyz', 'A events => NodeChildrenChanged /']),
    inBase('E14', 'cversion and pzxid never move backwards'),
    vector('E16', 'numbers of descendants', [
      ...times(3, (i) => `A create -p /a/n/${i + 1}`),
      ...Object.entries({ '/a': 4, '/a/n': 3, '/a/n/1': 0, '/': 8 }).map(
        ([path, count]) => `A getAllChildrenNumber ${path} => ${count}`,
      ),
    ]),
    inBase('E17', 'a replayed create raises cversion and pzxid'),
    vector('E19', '105 sequential creates', [
      ...['A create /SEQUENCE', ...times(105, () => 'A create -s /SEQUENCE/TEST &')],
      `A ls /SEQUENCE => ${times(105, (i) => `TEST${`000000000${i}`.slice(-10)}`).join(' ')}`,
    ]),
    vector('E20', 'delete a parent before and after its child', [
      'A create -p /parent/child',
      'A delete /parent => NOTEMPTY',
      'A delete /parent/child',
      'A delete /parent',
    ]),
    vector('E22', 'create a path twice', ['A create /a', 'A create /a => NODEEXISTS']),
    vector(
      'E23',
      'paths that a client refuses, and prefixes of sequential names',
      [
        ...refusedPaths.map((path) => `A create ${JSON.stringify(path)} => BADARGUMENTS`),
        ...['A create /a', ...['/a/', '/a/.', '/a/..'].map((path) => `A create -s ${path}`)],
        ...['/a//', '/a/./', '/a/../'].map((path) => `A create -s ${path} => BADARGUMENTS`),
      ],
      'except for null',
    ),
    vector('E25', 'the longest time to live', ['A create -t 1099511627775 /foo']),
    vector('E26', 'impossible times to live', [
      'B create -t -100 /foo => BADARGUMENTS',
      'B create -t 1099511627776 /foo => BADARGUMENTS',
      'B stat /foo => NONODE',
    ]),
    vector('E28', 'a znode with a time to live goes', [
      'A create -t 100 /foo',
      'A stat /foo => ephemeralOwner=0x0',
      'run 1s',
      'A stat /foo => NONODE',
    ]),
    vector('E29', 'writes keep it alive', [
      'A create -t 100 /foo',
      ...times(10, () => ['run 40ms', 'A set /foo x']),
      'run 220ms',
      'A stat /foo => NONODE',
    ]),
    vector('E31', 'a container goes with its last child', [
      'A create -c /foo',
      'run 200ms',
      'A create /foo/bar',
      'A delete /foo/bar',
      'run 200ms',
      'A stat /foo => NONODE',
    ]),
    ...['E32', 'E34', 'E35', 'E37', 'E38'].map((id) => outside(id, 'owners as numbers', numbers)),
    vector('E40', 'Stat of a parent and its ephemeral child', [
      ...['A create /foo', 'A create -e /foo/bar', 'A stat /foo => pzxidAfterCzxid=1 cversion=1 numChildren=1'],
      'A stat /foo/bar => cversion=0 ephemeralOwner=$A',
    ]),
    vector('E41', 'a parent gets ten children', [
      'A create /foo',
      ...times(10, (i) => [
        `A create -e /foo/bar${i}`,
        `A stat /foo => pzxidAfterCzxid=${i + 1} cversion=${i + 1} numChildren=${i + 1}`,
      ]),
    ]),
    vector('E43', 'the cversion that a client sees', [
      ...[...times(5, (i) => `A create -p /a/${i}`), ...times(3, (i) => `A delete /a/${i}`), 'A stat /a => cversion=8'],
      ...['A delete /a/3', 'A stat /a => cversion=9'],
    ]),
    vector('E44', 'counters of a new tree', [
      'A stat / => ~cversion = -1',
      'A stat /zookeeper => ~cversion = -2',
      'A stat /zookeeper/config => ~aclVersion = -1',
    ]),
    inBase('K01', 'a log is cut and goes on'),
    inBase('K02', 'there is no log to cut'),
    ...['K04', 'K05', 'K07'].map((id) => outside(id, 'the padding of a log file', files)),
    outside('K08', 'a limit for the size of a log file', files),
    inBase('K10', 'when a snapshot is due'),
  ];
}

/** Group H. */
export function aclVectors(): readonly Row[] {
  const vector = vectorsWith({});
  const eager = vectorsWith(
    {
      observers: 1,
      clients: { A: { servers: [1] }, B: { servers: [2] }, C: { servers: [4] } },
      config: { enableEagerACLCheck: true },
    },
    ['A', 'B', 'C'],
  );
  const later = 'later versions check this; in the recording h-acl-matrix, 3.8.0 does not';
  const ranges = {
    '127.0.0.1': true,
    '127.0.0.1/32': true,
    '127.0.0.1/0': true,
    '127.0.0.1/33': false,
    '10.0.0.1/-1': false,
  };
  const digests = {
    ...{ 'super:test': 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=', 'super:zookeeper': 'super:yyuhPKumRtNj4r8GnSbbwuq1vhE=' },
    ...{ 'super:foo': 'super:t6lQTvqID/Gl5Or0n4FYE6kKP8w=', 'super:bar': 'super:hTdNN4QH4isoRvCrQ1Jf7REREQ4=' },
  };
  return [
    vector(
      'H01',
      'ranges of addresses',
      Object.entries(ranges).map(
        ([id, isValid], i) => `A create /${i} x ip:${id}:r => ${isValid ? `/${i}` : 'INVALIDACL'}`,
      ),
    ),
    outside('H02', 'the size of the table of ACLs', 'each znode has its own list here'),
    outside('H04', 'exists needs the permission to read', later),
    outside('H05', 'exists on the root needs the permission to read', later),
    vector('H07', 'auth without an id', [
      'A addauth digest ben:passwd',
      'A create /acltest x auth::cdrwa',
      `A getAcl /acltest => ~'digest,'${digestOf('ben:passwd')}`,
    ]),
    rowOf(
      'H08',
      'four digests',
      digests,
      Object.fromEntries(Object.keys(digests).map((secret) => [secret, digestOf(secret)])),
    ),
    vector('H10', 'an unknown scheme', [
      'A addauth FOO BAR => AUTHFAILED',
      'A get / => AUTHFAILED',
      'A events => AuthFailed',
      'A facts => state=AUTH_FAILED',
    ]),
    eager('H11', 'the early check of permissions takes no zxid', [
      'A create /foo x world:anyone:r',
      ...['A', 'B', 'C'].map((name) => `${name} create /foo/bar => NOAUTH`),
      'S2 srvr => ~Zxid: 0x100000004',
    ]),
  ];
}

/** Group J. */
export function quotaVectors(): readonly Row[] {
  const [vector, lenient] = [vectorsWith({ config: { enforceQuota: true } }), vectorsWith({})];
  const old = readQuota('count=2,bytes=5');
  const limits = { count: 2, bytes: 5, byteHardLimit: -1, countHardLimit: -1 };
  return [
    vector('J01', 'the text of a quota', [
      ...['A create /a', 'A setquota -n 4 /a', 'A setquota -N 4 /a', 'A setquota -b 9 /a', 'A setquota -B 15 /a'],
      'A get /zookeeper/quota/a/zookeeper_limits => count=4,bytes=9=;byteHardLimit=15;countHardLimit=4',
    ]),
    rowOf(
      'J02',
      'the text of an old quota',
      { ...limits, again: limits },
      { ...old, again: readQuota(quotaText(old)) },
      'written back with the hard limits, as setquota does',
    ),
    vector('J04', 'statistics of a subtree', [
      'A create /c1 123',
      'A setquota -n 5 /c1',
      'A create /c1/c2 123',
      'A listquota /c1 => ~stat for /c1 count=2,bytes=6',
    ]),
    vector('J05', 'a soft limit only warns', ['A create /c1 data', 'A setquota -b 5 /c1', 'A set /c1 123456']),
    vector('J07', 'a hard limit of 100 bytes', [
      ...['A create /c0 1', 'A setquota -B 100 /c0', `A multi ${times(99, (i) => `create /c0/${i} 1`).join(' ; ')}`],
      'A create /c0/last 1 => QUOTAEXCEEDED',
    ]),
    lenient('J08', 'a hard limit that is not enforced', [
      'A create /c1',
      'A setquota -N 2 /c1',
      'A create /c1/c2',
      'A create /c1/c2/c3',
    ]),
  ];
}

/** Group I, as far as it is about `multi`. */
export function multiVectors(): readonly Row[] {
  const vector = vectorsWith({});
  const asynchronous = 'only the call that waits; the client refuses the whole multi';
  return [
    vector('I01', 'two updates of one version', [
      ...['A multi create /multi ; set -v 0 /multi X ; set -v 0 /multi Y => BADVERSION', 'A stat /multi => NONODE'],
      ...['A multi create /multi ; set -v 0 /multi X ; set -v 1 /multi Y', 'A get /multi => Y'],
    ]),
    vector('I02', 'an update after a delete', [
      'A multi create /multi ; delete -v 0 /multi ; set -v 0 /multi Y => NONODE',
      'A stat /multi => NONODE',
    ]),
    vector(
      'I04',
      'an empty path in a multi',
      ['A multi delete /multi0 ; delete "" ; delete /multi2 => BADARGUMENTS'],
      asynchronous,
    ),
    vector(
      'I05',
      'a bad path in a multi',
      [
        'A multi create /multi0 ; create /multi1/ ; create /multi2 => BADARGUMENTS',
        'A multi create /multi0 ; create -s multi1/ => BADARGUMENTS',
        'A ls / => zookeeper',
      ],
      asynchronous,
    ),
    vector('I07', 'a multi of reads', [
      ...[
        'A create /node1 data1',
        'A create /node1/node1',
        'A create /node1/node2',
        'A multi ls /node1 ; get /node1 => node1 node2 ; data1',
      ],
      'A stat /node1 => mzxidAfterCzxid=0 cversion=2 version=0 numChildren=2 dataLength=5',
    ]),
    vector('I08', 'a multi of reads without a permission', [
      'A create /no x world:anyone:w',
      `A create /yes x ${all}`,
      'A multi ls /no ; get /yes => NOAUTH ; x',
    ]),
    vector('I10', 'an empty multi', ['A multi']),
    vector('I11', 'checks of versions', [
      ...['A create /t', 'A multi check /t 0 ; set /t x ; check /t 1'],
      ...['A multi set /t y ; check /t 0 ; create /u => OK ; BADVERSION ; RUNTIMEINCONSISTENCY', 'A get /t => x'],
    ]),
  ];
}
