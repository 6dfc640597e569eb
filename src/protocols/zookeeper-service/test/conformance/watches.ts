import { slice } from '../../../../engine/kernel/vector';
import {
  clientIn,
  codeOf,
  ensembleWith,
  eventsBetween,
  type Fields,
  factsOf,
  fieldsOf,
  lastRequest,
  open,
  play,
  type Run,
  rawOn,
  send,
} from './ensemble';
import { type Case, casesOf, numbered, type Row, rowOf, without } from './report';

// W watches on S1. A makes the changes on S3, and E owns ephemeral znodes.

interface Line extends Fields {
  readonly op: string;
  readonly title: string;
  readonly kind: string;
  readonly type: string;
  readonly watches: string & readonly string[];
  readonly exists_before: readonly string[];
  readonly registered: Readonly<Record<string, readonly string[]>>;
}
type Recorded = Case<{ readonly table?: readonly Line[]; readonly rows?: readonly Line[] }>;

export function watchRows(): readonly Row[] {
  const cases: readonly Recorded[] = casesOf('f_watches.json');
  const clients = { W: rawOn(1), A: rawOn(3), E: rawOn(3, '4s') };
  const startOf = (fields: Fields): Run =>
    open(ensembleWith({ ...(cases[0] && fieldsOf(cases[0].config)), clients, ...fields }), 'W', 'A');
  const start = startOf({});
  return cases.flatMap((recorded) => {
    const { id, title, outcome } = recorded;
    if (id === 'f-event-then-read') return rowOf(id, title, outcome, eventThenRead(start));
    if (id === 'f-dropped')
      return rowOf(id, title, outcome, dropped(startOf({ rules: { 'watches-set-again': 'off' } })));
    const replay = replays[id] ?? single;
    return (outcome.table ?? outcome.rows ?? []).map((line, index) => {
      const [name, ours] = replay(start, line, { id, index });
      const inputs = ['op', 'title', 'kind', 'type', 'watches', 'exists_before', 'registered'];
      return rowOf(numbered(id, index), name, without(line, ...inputs), ours);
    });
  });
}

const watchCommands: Readonly<Record<string, string>> = {
  ...{ exists: 'stat -w', getData: 'get -w', getChildren: 'ls -w' },
  ...{ persistent: 'addWatch -m PERSISTENT', persistentRecursive: 'addWatch' },
  ...{ exist: 'stat -w', data: 'get -w', child: 'ls -w', prec: 'addWatch' },
};
const watch = (kind: string, path = '/w'): string => `W ${watchCommands[kind]} ${path}`;

const changes: Readonly<Record<string, readonly string[]>> = {
  'setData /w same bytes': ['set /w ""'],
  'setData /w (fails: badversion)': ['set -v 9 /w x'],
  'setACL /w': ['setAcl /w world:anyone:cdrwa'],
  'multi create /w + create /w/c + delete both': ['multi create /w ; create /w/c ; delete /w/c ; delete /w'],
  'multi failing': ['multi set /w x ; create /w/c ; delete /missing'],
  'two setData /w': ['set /w x', 'set /w y'],
  'two creates of children': ['create /w/c1', 'create /w/c2'],
  'delete /w and create /w again': ['delete /w', 'create /w'],
};

function linesOf(op: string): readonly string[] {
  if (op.startsWith('session close')) return ['E close'];
  if (op.startsWith('session expiry')) return ['crash E', 'run sessionClosed', 'run 10ms'];
  const plain = op
    .replaceAll(/ \(.*\)|sibling |with the same prefix /g, '')
    .replaceAll(/setData (\S+)/g, 'set $1 x')
    .replaceAll('+', ';');
  return (changes[op] ?? [plain]).map((command) => `A ${command}`);
}

type Replay = (
  start: Run,
  line: Line,
  place: { readonly id: string; readonly index: number },
) => readonly [string, Fields];

const single: Replay = (start, { op, exists_before: paths }, { id }) => {
  const isOwned = (path: string): boolean => op.endsWith(`ephemeral ${path}`);
  const creates = paths.map((path) => (isOwned(path) ? `E create -e ${path}` : `A create ${path} ""`));
  const watching = play(paths.some(isOwned) ? open(start, 'E') : start, ...creates, watch(id.slice('f-'.length)));
  const run = play(watching, ...linesOf(op));
  // The recorder noted the header of the reply, which has no error for a failed `multi`, and nothing for an expiry.
  const code = /^(multi|session expiry)/.test(op) ? 'OK' : codeOf(run);
  return [op, { watch_set: codeOf(watching), op_err: code, events: eventsBetween(watching, run, 'W') }];
};

const combined: Replay = (start, { op, watches }) => {
  // Each kind of watch belongs to the next path after it.
  const found = [
    ...watches.replace(/(\w+) twice/, '$1 $1').matchAll(/\b(exists|get\w+|persistent\w*)(?=[^/]*(\/w?))/g),
  ];
  const hasChild = op.includes('/w/c') && !op.startsWith('create');
  const lines = found.map(([, kind = '', path]) => watch(kind, path));
  const watching = play(start, `A create -p ${hasChild ? '/w/c' : '/w'}`, ...lines);
  return [`${watches}: ${op}`, { events: eventsBetween(watching, play(watching, ...linesOf(op)), 'W') }];
};

/** The order in which the messages reach the client. */
const eventAndReply: Replay = (start, { op }) => {
  const [verb = '', child] = op.split(' ');
  const setUp = [`A create -p ${op === 'delete child' ? '/w/c' : '/w'}`, watch(child ? 'getChildren' : 'getData')];
  const watching = play(start, ...setUp);
  const run = play(watching, verb === 'setData' ? 'W set /w x' : `W ${verb} ${child ? '/w/c' : '/w'}`);
  const arrival = [...slice(run.trace.steps, watching.trace.steps.length)].flatMap(({ occurrence }) => {
    const message =
      occurrence.type === 'event' && occurrence.event.kind === 'message' ? occurrence.event.message : null;
    if (message?.type === 'EVENT')
      return [['event', message.event, clientIn(run, 'W').events.at(-1)?.state, message.path]];
    return message?.type === 'REPLY' ? [['reply', verb, message.answer.error ?? 'OK']] : [];
  });
  return [op, { arrival }];
};

const removal: Replay = (start, { watches, type }, { index }) => {
  const flag = `-${type.charAt(0).toLowerCase()}`;
  // Each earlier line of the recording has created one child.
  const earlier = Array.from({ length: index }, () => ' ; create /w/k ; delete /w/k').join('');
  const watching = play(start, `A multi create /w${earlier}`, ...[...watches].map((kind) => watch(kind)));
  const checked = play(watching, `W checkwatches /w ${flag}`);
  const removed = play(checked, `W removewatches /w ${flag}`);
  const created = play(removed, 'A set /w x', 'A create -s /w/k-');
  const ours = {
    ...{ check: codeOf(checked), remove: codeOf(removed), events_on_remove: eventsBetween(watching, removed, 'W') },
    later_events: eventsBetween(removed, play(created, `A delete ${lastRequest(created).value}`), 'W'),
  };
  return [`remove ${type} from [${watches}]`, ours];
};

const missed: Readonly<Record<string, readonly string[]>> = {
  ...{ nothing: [], setData: ['set /w x'], delete: ['delete /w'], create: ['create /w'] },
  ...{ 'delete+create': ['delete /w', 'create /w'], 'create+delete': ['create /w', 'delete /w'] },
  ...{ 'child create': ['create /w/c'], 'child create+delete': ['create /w/c', 'delete /w/c'] },
  setACL: ['setAcl /w world:anyone:cdrwa'],
};

/** Moves W to another server. It gets no event of the changes in between. */
const away = (run: Run, commands: readonly string[]): Run =>
  play(run, 'cut W S1', ...commands.map((command) => `A ${command}`), 'W reconnect S3', 'run 20ms');
const nodeEvents = (before: Run, after: Run) =>
  eventsBetween(before, after, 'W').filter((event) => event.startsWith('Node'));

const setAgain: Replay = (start, { title, registered }) => {
  const watches = Object.entries(registered).flatMap(([kind, paths]) => paths.map((path) => watch(kind, path)));
  const watching = play(start, ...('exist' in registered ? [] : ['A create /w']), ...watches);
  const back = away(watching, missed[/, (.*) missed/.exec(title)?.[1] ?? ''] ?? ['unknown']);
  const isThere = codeOf(play(back, 'A stat /w')) === 'OK';
  const later = play(back, isThere ? 'A set /w y' : 'A create /w', 'A create /w/later');
  const ours = {
    at_once: nodeEvents(watching, back),
    after_setData_or_create_w_and_create_child: nodeEvents(back, later),
  };
  return [title, { err: clientIn(back, 'W').server === 3 && 'OK', ...ours }];
};

const withoutPermission: Replay = (start, { kind }) => {
  const watching = play(start, 'A create /w', watch(kind));
  const run = play(watching, 'A setAcl /w world:anyone:cdwa', 'A set /w x', 'A create /w/c');
  return [kind, { events_after_setACL_setData_createChild: eventsBetween(watching, run, 'W') }];
};

const replays: Readonly<Record<string, Replay>> = {
  ...{ 'f-combined': combined, 'f-order-reply': eventAndReply, 'f-remove': removal },
  ...{ 'f-setwatches': setAgain, 'f-acl': withoutPermission },
};

function eventThenRead(start: Run): Fields {
  const watching = play(start, 'A create /w', watch('getData'));
  const versions = Array.from({ length: 100 }, (_, i) => String(i));
  const run = versions.reduce(
    (before, version) => play(send(before, `A set /w ${version}`), 'run notified W', watch('getData')),
    watching,
  );
  const reads = factsOf(run)
    .requests.slice(2)
    .filter((_, i) => i % 2 === 1);
  return {
    events: eventsBetween(watching, run, 'W').length,
    stale_reads_after_event: versions.filter((version, i) => reads[i]?.value !== version).length,
  };
}

function dropped(start: Run): Fields {
  const back = away(play(start, 'A create /w', watch('getData')), []);
  return { events: nodeEvents(back, play(back, 'A set /w x')) };
}
