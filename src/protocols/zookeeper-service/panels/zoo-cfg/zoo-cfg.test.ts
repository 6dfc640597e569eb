import { describe, expect, it } from 'vitest';
import { isQuorum } from '../../../zookeeper/model/quorum-verifier';
import { readSetup } from '../../explain/dialect/setup-reader';
import { isStandalone } from '../../model/tree/members';
import { readZooCfg } from './read-zoo-cfg';
import { writeZooCfg } from './write-zoo-cfg';

function setupOf(fields: Readonly<Record<string, unknown>>) {
  const read = readSetup(fields);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}
const base = setupOf({ servers: 3, clients: { A: { servers: ['S3'] }, B: { servers: ['S1', 'S3'] } } });

function configIn(text: string) {
  const read = readZooCfg(text, base);
  if (!read.ok) throw new Error(JSON.stringify(read.mistakes));
  return read.setup.config;
}

describe('zoo.cfg', () => {
  it.each([
    { servers: 1 },
    { servers: [4] },
    { servers: [2, 4, 7], observers: 2, spares: 1, config: { tickTime: 500, maxSessionTimeout: 7000, whitelist: [] } },
    {
      servers: 4,
      config: {
        groups: [
          [1, 2],
          [3, 4],
        ],
        weights: { S1: 3, S4: 0 },
        snapshotSizeFactor: -1,
      },
    },
    {
      config: {
        leaderServes: 'off',
        readOnlyMode: 'on',
        maxBuffer: 99,
        whitelist: ['ruok', 'stat'],
        superDigest: 'a:b=',
      },
    },
  ])('reads what it writes for %j', (fields) => {
    const setup = setupOf(fields);
    const other = setupOf({ servers: 9, spares: setup.config.spares });
    expect(readZooCfg(writeZooCfg(setup.config), setup.config.spares.length > 0 ? setup : other)).toEqual({
      ok: true,
      setup,
      ignored: [],
    });
  });

  it('reads a real file', () => {
    const lines = ['# ms', 'tickTime = 1000', 'dataDir=/tmp', 'clientPort=2181', 'autopurge.purgeInterval=1'];
    const servers = ['server.2=[::1]:2888:3888;0.0.0.0:2181', 'server.1=zoo1:2888:3888', 'server.5=zoo5:1:2:observer'];
    expect(
      configIn([...lines, ...servers, 'minSessionTimeout=-1', 'initLimit=5', 'syncLimit=2'].join('\r\n')),
    ).toMatchObject({
      ...{ tickTime: 1000, minSessionTimeout: 2000, voters: [1, 2], observers: [5] },
      clients: [{ servers: [1, 2, 5] }, { servers: [1] }],
    });
  });

  it('means a standalone server with a tick of 3 s if it names neither', () => {
    const config = configIn('dataDir=/tmp');
    expect([isStandalone(config), config.tickTime]).toEqual([true, 3000]);
  });

  // ZooKeeper 3.8.0 exits with “Invalid config” without each of these.
  it.each([
    ['tickTime=50', ['dataDir']],
    ['dataDir=/tmp\nserver.1=a:1:2\nserver.2=b:1:2', ['initLimit', 'syncLimit']],
  ])('names what %j lacks', (text, lacks) => expect(readZooCfg(text, base)).toMatchObject({ ok: false, lacks }));

  // ZooKeeper 3.8.0 exits with “Observers w/o quorum is an invalid configuration”.
  it('accepts an observer of a single voter only if that is not standalone', () => {
    const text = 'server.1=a:1:2\nserver.2=b:1:2:observer\ndataDir=/tmp\ninitLimit=5\nsyncLimit=2\nelectionAlg=3';
    expect(readZooCfg(text, base)).toMatchObject({ mistakes: [{ line: 2, found: 'b:1:2:observer' }] });
    expect(configIn(`${text}\nstandaloneEnabled=false`).observers).toEqual([2]);
  });

  it('names the settings that have no effect', () => {
    expect(readZooCfg('dataDir=/tmp\nclientPort=1\nforceSync=no\njaasLoginRenew=1', base)).toMatchObject({
      ignored: ['forceSync', 'jaasLoginRenew'],
    });
  });

  it('allows no other four-letter word than srvr, unless the file says so', () => {
    const lists = ['', '4lw.commands.whitelist=*'].map((line) => configIn(`dataDir=/tmp\n${line}`).whitelist);
    expect(lists).toEqual([[], null]);
  });

  it('lets groups and weights decide the quorum', () => {
    const config = configIn(`${writeZooCfg(base.config)}group.1=1:2:3\nweight.1=3`);
    const [heavy, light] = [config.voters.slice(0, 1), config.voters.slice(1)];
    expect([isQuorum(config, heavy), isQuorum(config, light)]).toEqual([true, false]);
  });

  it.each([
    ['tickTime', 'tickTime', 'expected.line'],
    ['ticktime=5', 'ticktime', 'name tickTime'],
    ['tickTime=fast', 'fast', 'numberIn 2..600000'],
    ['initLimit=4', 'initLimit', 'once 1'],
    ['server.3=zoo3:2888', 'zoo3:2888', 'expected.server'],
    ['server.3=a:2888:2888', 'a:2888:2888', 'expected.ports'],
    ['electionAlg=0', '0', 'expected.electionAlg'],
    ['group.1=1,2', '1,2', 'expected.group'],
    ['group.1=1', '1', 'expected.groups'],
    ['weight.9=1\ngroup.1=1:2', 'S9', 'S1, S2'],
    ['weight.1=3', 'weight.1', 'expected.weight'],
    ['skipACL=true', 'true', 'expected.yes'],
    ['skipACL=YES', 'YES', 'expected.yes'],
    ['maxSessionTimeout=10', '10', 'expected.longest'],
    ['4lw.commands.whitelist=ruok, nope', 'nope', 'srvr'],
  ])('names the line of %s', (line, found, expected) => {
    const text = `initLimit=5\nserver.1=a:1:2\n\n${line}\nserver.2=b:1:2`;
    const mistake = { line: 4, found, expected: expect.stringContaining(expected) };
    expect(readZooCfg(text, base)).toEqual({ ok: false, mistakes: [mistake] });
  });
});
