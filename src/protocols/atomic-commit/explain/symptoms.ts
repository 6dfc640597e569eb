import type { Symptom } from '../../../engine/contract/search-hints';

export const symptoms: readonly Symptom[] = [
  {
    runs: ['s-2pc-3'],
    en: 'One service does not respond, and the whole transaction rolls back.',
    'zh-CN': '一个服务没有响应，整个事务回滚。',
  },
  {
    runs: ['s-2pc-4'],
    en: 'The coordinator is down. Transactions stay prepared and rows stay locked until it comes back.',
    'zh-CN': '协调者宕机后，事务一直停在 prepared 状态，锁不释放。',
  },
  {
    runs: ['s-2pc-5'],
    en: 'A pending transaction neither commits nor rolls back.',
    'zh-CN': '事务悬而未决，既不提交也不回滚。',
  },
  {
    runs: ['s-2pc-6'],
    en: 'The second phase fails halfway: one database has committed, and another has not.',
    'zh-CN': '第二阶段中途失败，部分数据库提交成功，其余的没有。',
  },
  {
    runs: ['s-2pc-7'],
    en: 'An unrelated query hangs while it waits for a row lock.',
    'zh-CN': '无关的查询卡住，一直在等行锁。',
  },
  {
    runs: ['s-3pc-1-two-phase'],
    en: 'Much work is done and then rolled back, because one service refuses.',
    'zh-CN': '一个服务拒绝，其他服务白做一场，浪费资源。',
  },
  {
    runs: ['s-3pc-4', 's-3pc-5'],
    en: 'After a timeout, some databases have committed and others have rolled back.',
    'zh-CN': '超时后，有的数据库提交了，有的回滚了。',
  },
  {
    runs: ['total-failure'],
    en: 'After a power loss, transactions hang until the last machine is back.',
    'zh-CN': '全部断电后，事务卡住，直到最后一台机器恢复。',
  },
  {
    runs: ['rule-in-doubt-waits'],
    en: 'The data is inconsistent after an operator manually rolls back a prepared transaction.',
    'zh-CN': '管理员手动回滚 prepared 事务后，数据不一致。',
  },
  {
    runs: ['rule-prepared-before-yes', 'rule-decision-before-ack'],
    en: 'After a reboot, one database lacks a transaction that the others have.',
    'zh-CN': '重启后，一个数据库少了别人都有的事务。',
  },
  {
    runs: ['rule-decision-before-sent', 'rule-acks-before-forgetting'],
    en: 'Recovery rolls back a transaction that is committed elsewhere.',
    'zh-CN': '恢复时回滚了别处已经提交的事务。',
  },
  {
    runs: ['rule-commit-needs-all-yes', 'rule-collecting-before-query'],
    en: 'A transfer succeeds, but one account is unchanged.',
    'zh-CN': '转账成功了，有个账户却没变。',
  },
];
