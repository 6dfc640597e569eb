import type { ProtocolPackage } from '../package';
import { lessonTopics } from './lesson-topics';

/** ZooKeeper as its clients see it: sessions, watches, znodes and recipes. It builds on the package `zookeeper`. */
export const zookeeperService: ProtocolPackage = {
  name: 'zookeeper-service',
  place: 1.5,
  lessonTopics,
  home: import.meta.url,
  catalogue: 'zookeeper',
  protocols: ['zookeeper-service'],
  replaces: { protocol: 'zookeeper', ifKey: 'clients' },
  load: () => import('./entries'),
  parts: {
    explain: () => import('./explain'),
    algorithms: () => import('./algorithm'),
    inside: () => import('./panels/inside'),
    panels: () => import('./panels'),
    terminal: () => import('./panels/console/terminal'),
  },
  addOns: () => import('./panels/add-ons'),
  opens: {
    // A zoo.cfg under any name, or a compose file. No line of a scenario or of a trace begins like these.
    fits: (name, text) =>
      /^zoo.*\.(?:cfg|properties)$/i.test(name) ||
      /^(?:dataDir|tickTime|server\.\d+) ?=/m.test(text) ||
      (/\.(?:cfg|env|ya?ml)$/i.test(name) && /ZOO(?:KEEPER)?_|dataDir|server\.\d/.test(text)),
    load: () => import('./panels/zoo-cfg/opened-file'),
  },
  firstScenario: 'lock-holder-silent',
  files: () => import('./files'),
};
