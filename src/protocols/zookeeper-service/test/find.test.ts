import { expect, it } from 'vitest';
import { ask, shippedIndex } from '../../../features/search/model/shipped-fixture';
import { describeSearch } from '../../shared/test/find';

describeSearch([
  ['What happens to a lock when its holder dies?', 'lock-holder-silent'],
  ['lock holder crashes', 'lock-holder-silent'],
  ['lock session expires', 'lock-holder-silent'],
  ['持有锁的客户端宕机了怎么办', 'lock-holder-silent'],
  ['how does a distributed lock work', 'lock-in-line'],
  ['ZooKeeper 怎么实现分布式锁', 'lock-in-line'],
  ['zk怎么实现锁', 'lock-in-line'],
  ['What is the thundering herd?', 'lock-herd'],
  ['羊群效应', 'lock-herd'],
  ['read write lock', 'lock-shared'],
  ['fencing token', 'lock-fencing'],
  ['session timeout', 'session-buckets'],
  ['session过期', 'session-buckets'],
  ['会话管理', 'session-buckets'],
  ['会话过期和断线有什么区别', 'session-moves'],
  ['Watcher 为什么是一次性的', 'watch-once'],
  ['ConnectionLoss', 'session-connection-loss'],
  ['What is an ephemeral node?', 'session-close'],
  ['临时节点和持久节点的区别', 'session-close'],
  ['What is a watch in ZooKeeper?', 'watch-once'],
  ['how do watches work', 'watch-once'],
  ['Watcher 是一次性的吗', 'watch-once'],
  ['Curator listener', 'watch-listeners'],
  ['lock holder dies', 'lock-holder-silent', 'Paxos'],
  ['节点有哪几种', 'znode-kinds'],
  ['watch fires once', 'watch-once'],
  ['addWatch', 'watch-once'],
  ['digest', 'znode-acl'],
  ['stale read sync', 'session-stale-read'],
  ['节点类型', 'znode-kinds'],
  ['optimistic lock', 'znode-versions'],
  ['How does ZooKeeper authentication work?', 'znode-acl'],
  ['ACL', 'znode-acl'],
  ['配置中心', 'recipe-config'],
  ['service discovery', 'recipe-dubbo'],
  ['Dubbo 注册中心挂了还能调用吗', 'recipe-dubbo'],
  ['Master 选举', 'recipe-master'],
  ['rolling restart', 'running-rolling-restart'],
  ['ZooKeeper 动态扩容', 'running-reconfig'],
  ['fuzzy snapshot', 'running-fuzzy-snapshot'],
  ['stale read', 'session-stale-read'],
  ['zoo.cfg', 'overview-zoo-cfg'],
  ['request processors', 'overview-processors'],
  ['CommitProcessor', 'overview-processors'],
]);

it.each([
  'session过期',
  '会话管理',
  'how do watches work',
  '监听通知是永久的吗',
  'zk怎么实现锁',
  'lock holder dies',
  '客户端断线重连',
])('offers for "%s" first something about ZooKeeper', (query) => {
  const [first] = ask(query, 'ZooKeeper');
  const found = shippedIndex('en').findables.find(({ kind, id }) => kind === first?.kind && id === first.id);
  expect([found?.protocols, first?.isWeak]).toEqual([['ZooKeeper'], false]);
});
