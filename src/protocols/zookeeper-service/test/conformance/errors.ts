import { clientIn, codeOf, ensembleWith, factsOf, fieldsOf, lastRequest, open, play, rawOn } from './ensemble';
import { caseOf, numbered, outside, type Row, rowOf, without } from './report';
import { opening, type Plan, replay, unsayable } from './script';

export const errorRows = (): readonly Row[] => [...badRequests(), ...fatalRequests(), ...largestPackets()];

export const bytes = 'about bytes on the wire';
const all = 'world:anyone:cdrwa';

const plans: Readonly<Record<string, Plan>> = {
  'open session on 1': opening,
  'setup: /a "1", /a/b, /e ephemeral': unsayable('nothing was recorded of it', [
    'A create /a 1',
    'A create /a/b',
    'A create -e /e',
  ]),
  'create null path': unsayable('a path is always text here'),
  'setData /': 'set / root',
  'setData /zookeeper': 'set /zookeeper x',
  'setData /zookeeper/config': 'set /zookeeper/config x',
  'create flags 7': unsayable(bytes),
  'create flags -1': unsayable(bytes),
  'create ephemeral child of ephemeral': 'create -e /e/c',
  'create seq child of ephemeral': 'create -s /e/c',
  'create child of missing': 'create /zz/c',
  'create exists': 'create /a',
  'create exists ephemeral': 'create -e /a',
  'delete notempty': 'delete /a',
  'delete notempty wrong version': 'delete -v 9 /a',
  'delete wrong version': 'delete -v 9 /a/b',
  'delete missing': 'delete /zz',
  'delete missing with version': 'delete -v 9 /zz',
  'set wrong version': 'set -v 9 /a x',
  'set version -2': 'set -v -2 /a x',
  'delete version -2': 'delete -v -2 /a/b',
  'set missing': 'set /zz x',
  'setACL missing': `setAcl /zz ${all}`,
  'setACL null list': 'setAcl /a ""',
  'setACL wrong version': `setAcl -v 9 /a ${all}`,
  'setACL perms 0': 'setAcl /a world:anyone:',
  'getACL on perms 0': 'getAcl /a',
  'getData on perms 0': 'get /a',
  'setACL back on perms 0 (no admin)': `setAcl /a ${all}`,
  'getACL missing': 'getAcl /zz',
  'getChildren missing': 'ls /zz',
  'getData missing with watch': 'get -w /zz',
  'create auth without auth': 'create /w x auth::cdrwa',
  'create acl null': 'create /w x ""',
  'create perms 64': unsayable('permissions are letters here', ['A create /w64 x world:anyone:']),
  'create 1 MiB data (1048576)': unsayable(
    'the recorder must have sent less than the title says: i-fatal/02 and packet-size show that ZooKeeper refuses this size',
    ['A create /w2'],
  ),
  'removeWatches none set': 'removewatches /a',
  'checkWatches none set': 'checkwatches /a',
  'addWatch bad mode 7': unsayable(bytes, []),
  'close session': 'close',
};

function planOf(text: string): Plan | undefined {
  const [, path] = /^create '(.*)'$/s.exec(text) ?? [];
  const [, id] = /^create (\w+:.*)$/.exec(text) ?? [];
  if (path !== undefined) return `create ${JSON.stringify(fromPython(path))}`;
  return id === undefined ? plans[text] : `create /w x ${id}:cdrwa`;
}

const fromPython = (text: string): string =>
  JSON.parse(`"${text.replaceAll(/\\\\|\\x/g, (found) => (found === '\\x' ? '\\u00' : found))}"`);

function badRequests(): readonly Row[] {
  const recorded = caseOf('i_errors.json', 'i-errors');
  return replay(recorded, ensembleWith({ ...fieldsOf(recorded.config), clients: { A: rawOn(1) } }), planOf).rows;
}

const fatal: Readonly<Record<string, string>> = {
  'packet over jute.maxbuffer (0xfffff)': 'create -size 1048576 /big',
  'addAuth unknown scheme': 'addauth foo bar',
  'addAuth digest without password': 'addauth digest ann',
  'addAuth ip': 'addauth ip 127.0.0.1',
  'addAuth world': 'addauth world anyone',
};

function fatalRequests(): readonly Row[] {
  const { id, config, steps } = caseOf('i_errors.json', 'i-fatal');
  const start = open(ensembleWith({ ...fieldsOf(config), clients: { A: rawOn(1) } }), 'A');
  return steps.map((step, index) => {
    if (fatal[step.do] === undefined) return outside(numbered(id, index), step.do, bytes);
    const run = play(start, `A ${fatal[step.do]}`);
    const [err, lost] = [codeOf(run), "ConnLost('EOF')"];
    return rowOf(numbered(id, index), step.do, without(step, 'do'), {
      result: err === 'CONNECTIONLOSS' ? { err: `ConnLost ${lost}` } : { err, zxid: Number(lastRequest(run).zxid) },
      after:
        clientIn(run, 'A').server === null
          ? { closed: lost }
          : { closed: null, next_exists: codeOf(play(run, 'A stat /')) },
      consumed_since_open: Number(factsOf(run).committed) - Number(factsOf(start).committed),
    });
  });
}

function largestPackets(): readonly Row[] {
  const { id, steps } = caseOf('command_line.json', 'packet-size');
  const start = play(open(ensembleWith({ servers: 1, clients: { A: rawOn(1) } }), 'A'), 'A create /a');
  return steps.map((step, index) =>
    rowOf(
      numbered(id, index),
      `${step.do}: ${step.bytes} bytes`,
      { err: step.err },
      { err: codeOf(play(start, `A ${step.do}`)) },
    ),
  );
}
