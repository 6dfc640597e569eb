import { settings } from '../../../zookeeper/explain/dialect/setup-reader';
import { numbersFor } from '../../explain/dialect/setup-reader';
import { defaultFeatures, type Feature, type ServiceConfig } from '../../model/state';
import { firstMembers, isStandalone, listOf, portsOf, serverLine } from '../../model/tree/members';
import { keyOf, wordsOf } from './keys';

/** The zoo.cfg of the first server. As in zoo_sample.cfg, a setting that has its default is a comment. */
export function writeZooCfg(config: ServiceConfig): string {
  const { voters, groups, weights, features, whitelist, superDigest } = config;
  const usual = numbersFor(config.tickTime);
  const line = (name: string, value: unknown, isUsual = false): string =>
    `${isUsual ? '#' : ''}${keyOf(name)}=${value}`;
  const number = (name: keyof typeof usual): string => line(name, config[name], config[name] === usual[name].initial);
  const feature = (name: Feature): string =>
    line(name, wordsOf(name)[features[name] ? 0 : 1], features[name] === defaultFeatures[name]);
  const [own = 1] = voters;
  const servers = isStandalone(config) && own === 1 ? [] : listOf(firstMembers(config)).map(serverLine);
  const sections = [
    [
      ...(['tickTime', 'initLimit', 'syncLimit'] as const).map((name) => line(name, config[name])),
      `dataDir=/data/${own}`,
      line('clientPort', portsOf(own).client),
    ],
    [
      ...servers,
      ...(groups ?? []).map((group, i) => line(`group.${i + 1}`, group.join(':'))),
      ...Object.entries(weights).map(([id, weight]) => line(`weight.${id}`, weight)),
    ],
    (['minSessionTimeout', 'maxSessionTimeout', 'maxClientCnxns'] as const).map(number),
    (['snapCount', 'commitLogCount', 'snapshotSizeFactor'] as const).map((name) =>
      line(name, config[name], config[name] === settings[name].initial),
    ),
    [
      ...(Object.keys(features) as Feature[]).filter((name) => name !== 'readOnlyMode').map(feature),
      line('whitelist', whitelist?.join(', ') ?? '*'),
      ...(superDigest === null ? [] : [line('superDigest', superDigest)]),
    ],
    // ZooKeeper puts `zookeeper.` before every key that it does not know. These three have no such prefix.
    ['# SERVER_JVMFLAGS (-D)', feature('readOnlyMode'), number('maxBuffer'), number('checkInterval')],
  ];
  return `${sections.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}
