import { outside, type Row } from './report';
import { vectorsWith } from './vector';

const later = 'later versions keep several modes for one path; in the recording f-combined, 3.8.0 keeps the last one';

/** Group G. A watches, and B makes the changes. */
export function watchVectors(): readonly Row[] {
  const vector = vectorsWith({});
  const count = (watches: number): string => `S1 mntr => ~zk_watch_count\t${watches}\n`;
  const dataWatches = (watches: number): string => `S1 wchs => ~Total watches:${watches}`;
  const away = (...lines: readonly string[]) => ['cut A S1', ...lines, 'A reconnect S2', 'run 20ms', 'heal'];
  const back = 'A events => Disconnected, SyncConnected';
  const missedDelete = (read: string) => [
    'B create /w',
    `A ${read} -w /w`,
    ...away('B delete /w'),
    `${back}, NodeDeleted /w`,
    'A reconnect S1',
    'run 20ms',
    back,
  ];
  const hidden = 'x world:anyone:cdwa';
  return [
    vector('G01', 'a watch is added and removed', [
      ...[
        'A stat -w /node1 => NONODE',
        'A checkwatches /node1',
        'A checkwatches /node2 => NOWATCHER',
        'B checkwatches /node1 => NOWATCHER',
      ],
      ...['A removewatches /node1', 'A removewatches /node1 => NOWATCHER'],
    ]),
    outside('G02', 'asking for a watch of one mode', later),
    vector('G04', 'one removal clears all modes', [
      'A stat -w /a => NONODE',
      'A addWatch -m PERSISTENT /a',
      'A addWatch /a',
      'A removewatches /a',
      count(0),
      'A removewatches /a => NOWATCHER',
    ]),
    vector('G05', 'two recursive watches', [
      'A addWatch /a',
      'A addWatch /b',
      dataWatches(2),
      'A removewatches /a',
      'A removewatches /b',
      dataWatches(0),
    ]),
    vector('G07', 'recursive watches below each other', [
      ...[
        'A addWatch /a',
        'A addWatch /a/b',
        'A addWatch /a/b/c',
        dataWatches(3),
        'A removewatches /a/b',
        dataWatches(2),
      ],
      ...['A close', dataWatches(0)],
    ]),
    outside('G08', 'three modes on one path', later),
    vector('G10', 'a watch that is not recursive sees only its path', [
      'A addWatch -m PERSISTENT /a/b/c',
      'B create -p /a/b/c/d',
      'A events => NodeCreated /a/b/c, NodeChildrenChanged /a/b/c',
      'B set /a/b/c/d x',
      'A events =>',
    ]),
    vector('G11', 'a persistent watch', [
      ...[
        'A addWatch -m PERSISTENT /a/b',
        'B create -p /a/b/c',
        'B set /a/b x',
        'B delete /a/b/c',
        'B delete /a/b',
        'B create /a/b',
      ],
      `A events => ${['Created', 'ChildrenChanged', 'DataChanged', 'ChildrenChanged', 'Deleted', 'Created'].map((type) => `Node${type} /a/b`).join(', ')}`,
    ]),
    vector(
      'G13',
      'a recursive watch',
      [
        ...[
          'A addWatch /a/b',
          'B create -p /a/b/c/d/e',
          'A events => NodeCreated /a/b, NodeCreated /a/b/c, NodeCreated /a/b/c/d, NodeCreated /a/b/c/d/e',
        ],
        ...['B set /a/b/c/d/e x', 'B delete /a/b/c/d/e', 'B create /a/b/c/d/e'],
        'A events => NodeDataChanged /a/b/c/d/e, NodeDeleted /a/b/c/d/e, NodeCreated /a/b/c/d/e',
      ],
      'without the zxids, which 3.8.0 does not send',
    ),
    vector(
      'G14',
      'a recursive watch beside a child watch',
      [
        ...['B create /a', 'A addWatch /', 'A ls -w /a', 'B create /a/b', 'B create /a/b/c'],
        'A events => NodeCreated /a/b, NodeChildrenChanged /a, NodeCreated /a/b/c',
      ],
      'one watcher gets the events of both',
    ),
    vector('G16', 'a recursive watch is removed', [
      'A addWatch /a/b',
      'A removewatches /a/b -a',
      'B create -p /a/b/c/d',
      'A events => PersistentWatchRemoved /a/b',
    ]),
    vector('G17', 'a recursive watch survives a restart of its server', [
      'A addWatch /a/b',
      'restart S1',
      'run 4s',
      back,
      'B create -p /a/b',
      'A events => NodeCreated /a/b',
    ]),
    vector('G19', 'child watches', [
      ...['B create /foo', 'A ls -w /foo', 'B create /foo/bar', 'A events => NodeChildrenChanged /foo'],
      ...['A ls -w /foo/bar', 'B set /foo x', 'B set /foo/bar x', 'A events =>', 'A ls -w /foo', 'B delete /foo/bar'],
      ...[
        'A events => NodeDeleted /foo/bar, NodeChildrenChanged /foo',
        'A ls -w /foo',
        'B delete /foo',
        'A events => NodeDeleted /foo',
      ],
    ]),
    outside('G20', 'several watcher objects in one client', 'a client has one watcher here'),
    vector('G22', 'a znode is created while the client is away', [
      'A stat -w /w => NONODE',
      ...away('B create /w'),
      `${back}, NodeCreated /w`,
    ]),
    vector('G23', 'a znode is deleted while the client is away', ['get', 'stat', 'ls'].flatMap(missedDelete)),
    vector('G25', 'a failed multi fires nothing', [
      'A ls -w /',
      'B multi create /t ; delete /missing => NONODE',
      'A events =>',
    ]),
    vector('G26', 'a multi that undoes itself fires', [
      'A ls -w /',
      'B multi create /t ; delete /t',
      'A events => NodeChildrenChanged /',
    ]),
    vector('G28', 'two watches are removed one by one', [
      ...[
        'B create /node1',
        'B create /node2',
        'A stat -w /node1',
        'A stat -w /node2',
        'A removewatches /node1 -d',
        'S1 wchp => ~/node2',
        dataWatches(1),
      ],
      ...[
        'A removewatches /node2 -a',
        dataWatches(0),
        'B delete /node1',
        'B delete /node2',
        'A events => DataWatchRemoved /node1, DataWatchRemoved /node2',
      ],
    ]),
    vector('G29', 'a persistent watch, and a child that it may not read', [
      ...[
        'A addWatch -m PERSISTENT /a',
        'B create /a',
        'B set /a x',
        `B create /a/b ${hidden}`,
        'B set /a/b y',
        'B delete /a/b',
        'B delete /a',
      ],
      'A events => NodeCreated /a, NodeDataChanged /a, NodeChildrenChanged /a, NodeChildrenChanged /a, NodeDeleted /a',
    ]),
    vector('G31', 'a recursive watch sees only what it may read', [
      ...['A addWatch /a', `B create /a ${hidden}`, 'B create /a/b', `B create /a/b/c ${hidden}`],
      ...['B set /a y', 'B set /a/b y', 'B set /a/b/c y', 'B delete /a/b/c', 'B delete /a/b', 'B delete /a'],
      'A events => NodeCreated /a/b, NodeDataChanged /a/b, NodeDeleted /a/b',
    ]),
    vectorsWith({ clients: { A: { servers: [1] }, B: { servers: [3], chroot: '/ch1' } } })(
      'G32',
      'a client with a chroot',
      [
        ...[
          'A create /ch1',
          'A stat -w /ch1/ch2 => NONODE',
          'A ls -w /ch1',
          'B stat -w /ch2 => NONODE',
          'B ls -w /',
          'B create /ch2 => /ch2',
        ],
        ...[
          'A events => NodeCreated /ch1/ch2, NodeChildrenChanged /ch1',
          'B events => NodeCreated /ch2, NodeChildrenChanged /',
        ],
        ...['B delete /ch2', 'A stat /ch1/ch2 => NONODE', 'B delete /', 'A stat /ch1 => NONODE'],
      ],
    ),
  ];
}
