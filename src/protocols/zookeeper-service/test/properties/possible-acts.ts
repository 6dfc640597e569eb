import type { Act } from '../../../../engine/kernel/act';
import type { Dice } from '../../../../engine/kernel/dice';
import { duration, type ProcessId } from '../../../../engine/kernel/ids';
import { inFlight } from '../../../../engine/kernel/intervene';
import { isRunning, type Process, type World } from '../../../../engine/kernel/world';
import { hasEnded } from '../../model/client/state';
import { fourLetterWords } from '../../model/server/four-letter-words';
import { clientOf, clientsIn, serverCount, serverOf } from '../../model/servers-only';
import type { Service } from '../../model/state';

export const asking = (process: ProcessId, text: string): Act<Service> => ({
  ...{ type: 'request', process },
  request: { words: text.split(' ') },
});

/** Only a few znodes, so that calls conflict and watches fire. Only `/secret` gets other permissions. */
const paths = ['/a', '/a', '/a', '/b', '/a/x'];

const recipes = [
  ...['lock /lock 50ms', 'lock /lock 50ms', 'lock /lock', 'herd-lock /herd 50ms'],
  ...['shared-lock R /shared 50ms', 'shared-lock W /shared 50ms', 'master', 'hot-standby', 'cold-standby /a'],
  ...['producer /queue 2', 'consumer', 'barrier /b', 'config /a', 'naming', 'member', 'worker /progress 20ms'],
  ...['collector', 'provider', 'balancer /servers 2 50ms'],
];

/** What a run is mostly about. Calls of all kinds would seldom meet each other. */
export const themes = {
  anything: [],
  locks: ['recipe lock /lock 50ms', 'recipe lock /lock 300ms', 'recipe lock', 'release', 'connect'],
  otherLocks: ['recipe herd-lock /herd 50ms', 'recipe shared-lock R /shared 90ms', 'recipe shared-lock W /shared 90ms'],
  masters: ['recipe master', 'recipe master', 'recipe hot-standby', 'release'],
  watches: ['recipe config /a', 'get -w /a', 'set /a y', 'set /a z', 'get /a', 'reconnect'],
  children: ['ls -w /a', 'stat -w /a/x', 'create -e /a/x y', 'delete /a/x', 'ls /a', 'reconnect'],
  moves: ['set /a y', 'set /a z', 'get /a', 'sync /a', 'create -e -s /e- x', 'reconnect', 'reconnect'],
  permissions: [
    ...['addauth digest ann:pw', 'setAcl /secret auth::cdrwa', 'setAcl /secret world:anyone:wa'],
    ...['get -w /secret', 'set /secret x'],
  ],
} satisfies Readonly<Record<string, readonly string[]>>;

/** A command for a client, or sometimes for a server. */
export function drawCall(dice: Dice, world: World<Service>, theme: readonly string[]): Act<Service> {
  const servers = world.processes.slice(0, serverCount(world));
  const server = (): ProcessId => dice.pick(servers).id;
  const process = dice.pick(clientsIn(world));
  const client = clientOf(process);
  const [path, data] = [dice.pick(paths), `v${world.requests.length}`];
  if (dice.isLucky(0.04)) return asking(server(), dice.pick([dice.pick(fourLetterWords), `set /a ${data}`, 'get /a']));
  if (client !== null && hasEnded(client) && dice.isLucky(0.8)) return asking(process.id, 'connect');
  const one =
    (...texts: readonly string[]) =>
    (): string =>
      dice.pick(texts);
  const text = dice.weighted<() => string>([
    [theme.length > 0 ? 150 : 0, one(...theme)],
    [8, one(`set ${path} ${data}`, `set ${path} ${data}`, `set -v ${dice.number(0, 1)} ${path} ${data}`)],
    [7, () => `create ${dice.pick(['', '', '-e ', '-e ', '-e -s ', '-s ', '-c ', '-t 300 ', '-p '])}${path} ${data}`],
    [3, one(`delete ${path}`, `delete -v 0 ${path}`, `deleteall ${path}`)],
    [8, one(`get -w ${path}`, `get -w ${path}`, `stat -w ${path}`, `ls -w ${path}`, 'ls -w /')],
    [5, one(`get ${path}`, `get ${path}`, `ls ${path}`, `sync ${path}`)],
    [2, one(`multi check /a 0 ; set /a ${data}`, `multi create -e /b x ; delete ${path}`, `multi get /a ; ls ${path}`)],
    [1, one(`multi delete /b ; create /b ${data} ; create -s /b/ x`, `multi create /m x ; set /m y ; delete /m`)],
    [2, one(`addWatch ${path}`, `addWatch -m PERSISTENT ${path}`, `removewatches ${path}`, `removewatches -d -l /a`)],
    [1, one('ls -R -w /a', 'getEphemerals', 'getAllChildrenNumber /', 'whoami', 'config -w', `checkwatches ${path}`)],
    [
      0.5,
      one(
        'setquota -N 2 /a',
        'listquota /a',
        'delquota /a',
        'addauth nothing x',
        'getAcl /a',
        'get a',
        'setAcl -R /secret ip:127.0.0.1:r',
      ),
    ],
    [5, () => `recipe ${dice.pick(dice.isLucky(0.5) ? recipes.slice(0, 3) : recipes)}`],
    [client?.program?.holds ? 6 : 0, one('release')],
    [2, one('close', 'connect')],
    [3, one('reconnect', `reconnect ${server()}`)],
    [
      world.setup.config.features.reconfigEnabled ? (theme.length > 0 ? 60 : 20) : 0,
      one(
        `reconfig -add ${server()}`,
        'reconfig -add 4',
        `reconfig -remove ${server()}`,
        `reconfig -add ${server()}:observer`,
      ),
    ],
  ])();
  return asking(process.id, text);
}

/** A fault or a repair, which may be impossible now. It never wipes a disk, because ZooKeeper does not promise to survive that. */
export function drawFault(dice: Dice, world: World<Service>): readonly Act<Service>[] {
  const { processes } = world;
  const servers = processes.slice(0, serverCount(world));
  const client = dice.pick(clientsIn(world));
  const own = clientOf(client)?.server ?? dice.pick(servers).id;
  const leader = servers.find((each) => serverOf(each)?.role?.type === 'leader')?.id ?? own;
  // A fault finds more bugs if it hits a server that a client is using.
  const process = dice.pick([client.id, client.id, own, own, leader, dice.pick(servers).id]);
  const [from, to] = dice.pick([
    [client.id, own],
    [own, client.id],
    [own, leader],
    [leader, own],
  ] as const);
  const where = (...wanted: readonly Process<Service>['status'][]): readonly ProcessId[] =>
    processes.filter(({ status }) => wanted.includes(status)).map(({ id }) => id);
  const [down, paused] = [where('down', 'dead'), where('paused')];
  const onMessage = (act: (message: ReturnType<typeof inFlight>[number]['id']) => Act<Service>) => () => {
    const flying = inFlight(world);
    return flying.length === 0 ? [] : [act(dice.pick(flying).id)];
  };
  return dice.weighted<() => readonly Act<Service>[]>([
    [4, () => [{ type: dice.pick(['crash', 'die']), process }]],
    [
      3,
      () => [
        { type: dice.pick(['crash', 'die']), process },
        { type: 'start', process },
      ],
    ],
    [down.length * 4, () => [{ type: 'start', process: dice.pick(down) }]],
    [3, () => [{ type: 'pause', process }]],
    [paused.length * 4, () => [{ type: 'resume', process: dice.pick(paused) }]],
    [4, () => [{ type: 'cut', from, to, bothWays: dice.isLucky(0.6) }]],
    [2, () => [{ type: 'partition', groups: [dice.pick([[process], [client.id, own]])] }]],
    [1, () => [{ type: 'partition', groups: [processes.filter(() => dice.isLucky(0.5)).map(({ id }) => id)] }]],
    [
      world.setup.config.features.readOnlyMode ? 12 : 0.5,
      () => servers.flatMap(({ id }) => (id === own ? [] : { type: 'crash', process: id })),
    ],
    [world.links.some((row) => row.some(({ cut }) => cut)) ? 5 : 0, () => [{ type: 'heal', who: [] }]],
    [2, onMessage((message) => ({ type: 'drop', message }))],
    [2, onMessage((message) => ({ type: 'delay', message, by: dice.number(1, 900) * 1000 }))],
    [1, () => [{ type: 'slowDisk', process: dice.pick(servers).id, factor: dice.pick([20, 100]) }]],
    [1, () => [{ type: 'skew', process, factor: dice.pick([0.5, 2]) }]],
    [
      3,
      () =>
        drawTimer(
          dice,
          processes.find(({ id }) => id === process),
        ),
    ],
  ])();
}

/** Makes a timer fire now, because safety must not depend on clocks. So a session can expire in the middle of a call. */
function drawTimer(dice: Dice, process: Process<Service> | undefined): readonly Act<Service>[] {
  const timers = isRunning(process) ? (Object.keys(process.timers) as Service['timer'][]) : [];
  if (process === undefined || timers.length === 0) return [];
  return [{ type: 'timer', process: process.id, timer: dice.pick(timers), after: duration(0) }];
}
