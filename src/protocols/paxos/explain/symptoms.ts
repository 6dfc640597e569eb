import type { Symptom } from '../../../engine/contract/search-hints';

export const symptoms: readonly Symptom[] = [
  {
    runs: ['paxos-duel', 'paxos-back-off', 'paxos-main-proposer'],
    en: 'Proposals keep being rejected, and their numbers rise without progress.',
    'zh-CN': '提案不断被拒绝，编号越来越大，却没有进展。',
  },
  {
    runs: ['paxos-majority-dies'],
    en: 'Every proposal times out while most machines are down.',
    'zh-CN': '多数机器宕机，提案全部超时。',
  },
  {
    runs: ['paxos-must-propose'],
    en: 'You propose one value, and get another one back.',
    'zh-CN': '提的是一个值，返回的却是别人的值。',
  },
  { runs: ['paxos-free-again'], en: 'An accepted value disappears.', 'zh-CN': '已经被接受的值消失了。' },
  {
    runs: ['multi-paxos-leader-dies'],
    en: 'A write got no reply, but appears after a failover.',
    'zh-CN': '写入没有响应，故障转移后却生效了。',
  },
  {
    runs: ['multi-paxos-without-finishes-votes'],
    en: 'A confirmed write is missing after a failover.',
    'zh-CN': '故障转移后，已确认的写入不见了。',
  },
  {
    runs: ['fast-paxos-collision', 'fast-paxos-restart'],
    en: 'Latency rises when clients write concurrently.',
    'zh-CN': '客户端并发写入时，延迟升高。',
  },
  {
    runs: ['fast-paxos-dead-acceptor'],
    en: 'One machine is down, and every fast round times out.',
    'zh-CN': '一台机器宕机，快速轮次全部超时。',
  },
  {
    runs: ['paxos-without-promise-on-disk'],
    en: 'The decided value changes after a reboot.',
    'zh-CN': '重启后，定下的值变了。',
  },
  {
    runs: ['paxos-without-keeps-promise'],
    en: 'A delayed message overwrites the decided value.',
    'zh-CN': '迟到的消息覆盖了定下的值。',
  },
  {
    runs: ['paxos-without-quorums-meet', 'fast-paxos-small-quorum'],
    en: 'Servers disagree after you lower the quorum size.',
    'zh-CN': '调小法定人数后，各服务器的结果不一致。',
  },
  {
    runs: ['paxos-commit-too-few-acceptors'],
    en: 'Transactions hang while most acceptors are down.',
    'zh-CN': '多数 Acceptor 宕机，事务卡住。',
  },
];
