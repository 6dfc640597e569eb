import type { Symptom } from '../../../engine/contract/search-hints';

export const symptoms: readonly Symptom[] = [
  {
    runs: ['lock-fencing'],
    en: 'Two clients hold the same lock after a long pause, and corrupt the data.',
    'zh-CN': '长时间停顿后，两个客户端同时持有锁，写坏了数据。',
  },
  { runs: ['lock-herd'], en: 'The load spikes whenever a lock is released.', 'zh-CN': '每次释放锁，负载都会飙升。' },
  {
    runs: ['lock-holder-silent'],
    en: 'A process was killed, but its lock is not released for a while.',
    'zh-CN': '进程被杀掉了，锁却迟迟不释放。',
  },
  {
    runs: ['lock-reply-lost'],
    en: 'After a reconnect, an orphaned znode blocks the lock: a deadlock.',
    'zh-CN': '重连后留下孤儿节点，谁也拿不到锁，造成死锁。',
  },
  {
    runs: ['lock-waiter-gone'],
    en: 'A waiting client gives up, and the next one enters too early.',
    'zh-CN': '排队的客户端退出，后一个提前拿到了锁。',
  },
  {
    runs: ['lock-shared'],
    en: 'Readers wait for each other, although nobody writes.',
    'zh-CN': '没有人写，读者却互相等待。',
  },
  {
    runs: ['recipe-master'],
    en: 'After a connection loss, two clients both act as the leader, and a job runs twice.',
    'zh-CN': '连接断开后，两个客户端都以为自己是主节点，任务重复执行。',
  },
  { runs: ['recipe-cold-standby'], en: 'A standby takes over only after a delay.', 'zh-CN': '备机过了很久才接管。' },
  {
    runs: ['recipe-config'],
    en: 'Instances keep an old setting until you restart them.',
    'zh-CN': '改了配置，实例不重启就不生效。',
  },
  {
    runs: ['recipe-dubbo'],
    en: 'While the registry is down, consumers do not see new providers.',
    'zh-CN': '注册中心宕机期间，消费者看不到新的提供者。',
  },
  {
    runs: ['recipe-membership'],
    en: 'A dead instance is still listed as online.',
    'zh-CN': '实例已经宕机，列表里却还显示在线。',
  },
  {
    runs: ['running-outage'],
    en: 'All clients are disconnected at once, and keep trying to connect.',
    'zh-CN': '所有客户端同时掉线，不停重连。',
  },
  {
    runs: ['running-read-only'],
    en: 'A client can read, but all its writes fail.',
    'zh-CN': '客户端能读，写入却全部失败。',
  },
  {
    runs: ['running-reconfig'],
    en: 'Every change of the server list needs a restart.',
    'zh-CN': '每次增减机器都要重启集群。',
  },
  {
    runs: ['running-rolling-restart'],
    en: 'An upgrade causes downtime, or several elections.',
    'zh-CN': '升级时服务中断，或者选举了好几次。',
  },
  {
    runs: ['session-buckets'],
    en: 'A session expires later than its timeout says.',
    'zh-CN': '会话过期比设置的超时时间晚。',
  },
  {
    runs: ['session-close'],
    en: 'An ephemeral node is still there after its process has died.',
    'zh-CN': '进程已经退出，临时节点却还在。',
  },
  {
    runs: ['session-connection-loss'],
    en: 'A call fails with a connection error, but has taken effect.',
    'zh-CN': '调用报连接错误，实际却成功了。',
  },
  {
    runs: ['session-moves'],
    en: 'The client is still running, but its ephemeral nodes and watches are gone.',
    'zh-CN': '客户端还在运行，临时节点和监听却消失了。',
  },
  {
    runs: ['session-single-view'],
    en: 'A running server refuses a client that reconnects.',
    'zh-CN': '服务器在运行，却拒绝客户端重连。',
  },
  {
    runs: ['session-stale-read'],
    en: 'One client has written, and another does not see the change.',
    'zh-CN': '一个客户端写完了，另一个却读不到。',
  },
  {
    runs: ['watch-once'],
    en: 'The callback runs for the first change, and never again.',
    'zh-CN': '回调只在第一次变更时触发，之后收不到通知。',
  },
  {
    runs: ['watch-listeners'],
    en: 'With rapid updates, a listener gets fewer events than there were changes.',
    'zh-CN': '连续快速修改时，收到的通知比变更少。',
  },
  {
    runs: ['watch-missed-znode'],
    en: 'No event arrives for a change during a disconnection.',
    'zh-CN': '断线期间的变更，没有收到通知。',
  },
  {
    runs: ['watch-kinds'],
    en: 'The data of a child changes, but the watch on its parent does not fire.',
    'zh-CN': '子节点的数据变了，父节点的监听却没触发。',
  },
  {
    runs: ['watch-slow-callback'],
    en: 'Events arrive late, or stop while a callback blocks.',
    'zh-CN': '一个回调阻塞，后面的通知都延迟了。',
  },
  {
    runs: ['znode-acl'],
    en: 'Anybody can delete your data, or access is denied.',
    'zh-CN': '谁都能删你的数据，或者访问被拒绝。',
  },
  {
    runs: ['znode-chroot'],
    en: 'Applications that share a cluster overwrite each other’s paths.',
    'zh-CN': '多个应用共用集群，路径互相冲突。',
  },
  {
    runs: ['znode-kinds'],
    en: 'Empty parent nodes pile up, and are never deleted.',
    'zh-CN': '空的父节点越积越多，没人删除。',
  },
  {
    runs: ['znode-limits'],
    en: 'The connection drops whenever a client writes a large value.',
    'zh-CN': '一写入大数据，连接就断开。',
  },
  {
    runs: ['znode-multi'],
    en: 'A client crashes, and leaves a partial update.',
    'zh-CN': '客户端崩溃，只改了一部分节点。',
  },
  {
    runs: ['znode-versions', 'service-without-checks-open-changes'],
    en: 'Concurrent updates overwrite each other.',
    'zh-CN': '并发修改互相覆盖。',
  },
  {
    runs: ['service-without-close-deletes-ephemerals', 'service-without-closing-session-refuses'],
    en: 'An ephemeral node stays forever, although its session has ended.',
    'zh-CN': '会话已经结束，临时节点却永远残留。',
  },
  {
    runs: ['service-without-event-before-reply'],
    en: 'A client sees a change before it is notified.',
    'zh-CN': '客户端先看到变更，后收到通知。',
  },
  {
    runs: ['service-without-only-owner-writes'],
    en: 'After a reconnect, an earlier write replaces a later one.',
    'zh-CN': '重连后，先发的写入覆盖了后发的。',
  },
  {
    runs: ['service-without-reads-wait-for-writes'],
    en: 'A client does not see what it has just written.',
    'zh-CN': '客户端读不到自己刚写的数据。',
  },
  {
    runs: ['service-without-reconfig-needs-both'],
    en: 'Old and new members have different data.',
    'zh-CN': '新旧成员的数据不一致。',
  },
  {
    runs: ['service-without-refuses-newer-client'],
    en: 'After a reconnect, the data goes back in time.',
    'zh-CN': '重连后，数据倒退了。',
  },
  {
    runs: ['service-without-snapshot-names-its-start'],
    en: 'One server lacks some znodes after a restart.',
    'zh-CN': '重启后，一台服务器少了一些节点。',
  },
  {
    runs: ['service-without-watches-set-again'],
    en: 'Notifications stop after a reconnect.',
    'zh-CN': '重连后再也收不到通知。',
  },
];
