import { expect, it } from 'vitest';
import { toArray } from '../../../engine/kernel/vector';
import { keyScenes, keySentencesOf } from '../../../engine/narration/key-scenes';
import { perform } from '../../../engine/scenario/play';
import { tell } from '../../../engine/story/telling';
import { scriptOf } from '../../shared/test/script';
import { zookeeperEntry } from '../../zookeeper/entries';
import { serviceEntry } from '../entries';
import { checkPlay } from './check-play';

const lateClient = 'servers: 5; clients: {C1: {start: later, shuffle: off}}';

it.each([
  [
    'a write for a leader that has restarted',
    'servers: 5',
    `run 256289us; S1 create /hello "world"; run 17217us; S5 create /a "2"; run 2979us; crash S5; run 2914us
    start S5; run 142us; S1 create /b "3"`,
    'because.forwardsInVain',
    { leader: 'S5' },
  ],
  [
    'a newer log at a follower of the old leader',
    'servers: 5',
    `run 256289us; S1 create /hello "world"; run 17217us; partition S4 S5 / S1 S2 S3; run 10318301us; crash S3
    run 3075us; S5 create /a "2"; run 662442us; heal; start S3`,
    'because.noCandidate',
    {},
  ],
  [
    'a newer log beyond a cut',
    'servers: 5',
    'run settled; S1 create /hello; run settled; crash S5; run serving; partition S4 S5 / S1 S2 S3; S4 create /a',
    'because.noCandidate',
    { rival: 'S4' },
  ],
  [
    'a server that joins after the promises',
    'servers: 5',
    `run settled; S1 create /hello; run settled; crash S5; run serving; partition S4 S5 / S1 S2 S3; S4 create /a
    run epochEstablished; heal; start S5`,
    'claim.joins',
    { name: 'S4', leader: 'S3' },
  ],
  [
    'a better vote that comes too late',
    lateClient,
    `run 256289us; S1 create /hello world; run 17217us; crash S5; run 3400us; start C1; run 2330us
    C1 create -e /lock x; run 148us; partition S4 S5 / S1 S2 S3 C1; run 37598us; S1 create -s /note- x
    run 257867us; heal; start S5; run 142471us; partition S4 S5 / S1 S2 S3 C1`,
    'because.lateVote',
    { rival: 'S5' },
  ],
  [
    'a candidate that is cut off',
    lateClient,
    `run 256289us; S1 create /hello world; run 17217us; crash S5; run 3400us; start C1; run 2330us
    C1 create -e /lock x; run 148us; partition S4 S5 / S1 S2 S3 C1`,
    'because.candidateCut',
    { name: 'S4' },
  ],
  [
    'a follower that catches up with a dead leader',
    lateClient,
    `run 256289us; S1 create /hello world; run 17217us; partition S4 S5 / S1 S2 S3; run 10000010us; start C1
    run 3737us; C1 create -e /lock x; run 332105us; heal; run 1013102us; partition S3 S4 C1 / S1 S2 S5
    run 595755us; heal; run 64404us; C1 create -s /note- x; run 6582us; crash S3`,
    'claim.noticed',
    { leader: 'S3' },
  ],
  [
    'a refusal that is not for the client on the stage',
    lateClient,
    `run 256289us; S1 create /hello world; run 17217us; crash S5; run 5665us; start C1; run 325us
    C1 create -e /lock x; run 211024us; S1 create -s /note- x`,
    'claim.directRefused',
    { name: 'S1' },
  ],
  [
    'a direct request that dies with its server',
    'servers: 3; clients: {A: {}}',
    'run settled; S3 create /a; crash S3',
    'claim.dropsRequest',
    { how: 'dies' },
  ],
  [
    'lost requests while no majority is left',
    'servers: 3; config: {variant: paper}; seed: 51',
    `run 257512us; S3 create /a "1"; run 4132us; S3 create /b "2"; partition S3 / S1 S2; run 10207010us; crash S2
    run 1778342us`,
    'claim.dropsRequest',
    { how: 'stepsDown', count: 2 },
  ],
  [
    'two lost requests, of which only one survives',
    'servers: 5; seed: 34',
    `run 250710us; S1 create /hello "w"; run 5581us; S5 create /a "2"; run 473us; crash S5; run 2407us
    S1 create /b "3"`,
    'because.unknown',
    {},
  ],
  [
    'a truncation after the leader serves',
    'servers: 3; disks:;   S1: {currentEpoch: 2, log: [1.1..1.4]};   S2: {currentEpoch: 2, log: [1.1..1.4]};   S3: {currentEpoch: 1, log: [1.1..1.5]}',
    'run serving',
    'claim.sync.dropped',
    { learner: 'S3', zxid: '1.5' },
  ],
  [
    'a truncation in a cluster with clients',
    'servers: 3; clients: {A: {}, B: {}}; seed: 122',
    `run 580689us; crash S3; run 966457us; partition S2 A / S1 S3 B; run 10376004us; heal; start S3; run 240355us
    A create -s /note- x`,
    'claim.sync.dropped',
    { learner: 'S2', zxid: '2.1' },
  ],
  [
    'a leader of the paper that drops its own write',
    'servers: 3; config: {variant: paper}; seed: 2',
    `run 354411us; S3 create /a "1"; partition S3 / S1 S2; run 10727051us; S2 create /b "2"; run 3197us; crash S2
    run 1444us; crash S3; run 5332us; heal; start S2; start S3`,
    'because.fetchedWithout',
    { zxid: '1.1' },
  ],
  [
    'a leader with a write that TRUNC has left',
    'servers: 3; observers: 1; seed: 43',
    `run 264837us; partition S3 / S1 S2 S4; run 8976168us; S3 create /a "1"; run 21259011us; crash S2; heal
    start S2; run 8605us; S1 create /b "2"; run 261921us; partition S2 / S1 S3 S4`,
    'because.trustsLog',
    {},
  ],
  [
    'the second of two open writes',
    'servers: 5; seed: 13',
    'run 252061us; S1 create /hello "w"; run 5557us; S5 create /a "2"',
    'claim.proposed',
    { zxid: '1.2' },
  ],
  [
    'an observer that gives up a dead leader',
    'servers: 3; observers: 1; seed: 29',
    'run 268885us; crash S3',
    'claim.givesUp',
    { name: 'S4', leader: 'S3' },
  ],
  [
    'a commit while a minority looks for a leader',
    'servers: 5; clients: {C1: {start: later, shuffle: off}}; seed: 235',
    'run 260328us; start C1; C1 create -e /lock x; partition S4 S5 / S1 S2 S3 C1',
    'claim.committed',
    { zxid: '2.1' },
  ],
  [
    'a write whose new leader dies before it serves',
    'servers: 5; seed: 308',
    `run 256784us; S5 create /a; run 6139us; S5 create /b; run 1171us; crash S5
    run 14007us; S1 create /c; run 234128us; crash S4`,
    'claim.survives',
    { name: 'S3', zxid: '1.2' },
  ],
  [
    'a second winner, while a restarted one still waits for followers',
    'servers: 5; seed: 18',
    'run 255208us; S5 create /a; run 12039us; crash S5; run 242926us; die S4; run 2723us; start S4; start S5',
    'because.elected',
    { name: 'S3' },
  ],
  [
    'a restarted candidate that counts outdated votes',
    `${lateClient}; seed: 83`,
    `run 252855us; start C1; S1 create -s /note- x; run 170us; partition S4 S5 / S1 S2 S3 C1; run 10210034us; crash S3
    heal; start S3`,
    'claim.counted',
    { name: 'S3', who: 'self' },
  ],
  [
    'a count for a candidate that is in a later round',
    `${lateClient}; seed: 215`,
    `run 261777us; start C1; S1 create -s /note- x; run 13518us; die S5; run 10397358us; crash S1; run 4553us; crash S4
    run 3391us; crash C1; run 399us; crash S2; run 9618us; start S1; start S2; start S4; start S5; start C1`,
    'claim.counted',
    { name: 'S5', leader: 'S4' },
  ],
])('the story tells the truth about %s', (_, setup, commands, id, values) => {
  const text = `---; ${setup}; ---; ${commands}; run settled`.replaceAll('; ', '\n');
  const script = scriptOf(text, [zookeeperEntry, serviceEntry]);
  const { trace } = perform(script);
  const scenes = toArray(tell(trace, script.entry.story).scenes);
  const keys = keyScenes(scenes, keySentencesOf(script.entry.story, trace.setup));
  expect(checkPlay({ trace, scenes, keys })).toEqual([]);
  const said = scenes.flatMap(({ claim }) => [claim.says, claim.because]).filter((each) => each?.id.endsWith(id));
  expect(said.map((each) => each.values)).toContainEqual(expect.objectContaining(values));
});
