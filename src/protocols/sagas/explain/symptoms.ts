import type { Symptom } from '../../../engine/contract/search-hints';

export const symptoms: readonly Symptom[] = [
  {
    runs: ['outbox-dual-write', 'outbox-survives'],
    en: 'The database has the order, but its event was never published.',
    'zh-CN': '数据库里有订单，消息却没发出去。',
  },
  {
    runs: ['outbox-pays-twice', 'outbox-retries'],
    en: 'A message is consumed twice, and the customer is charged twice.',
    'zh-CN': '消息被重复消费，客户被扣了两次款。',
  },
  {
    runs: ['saga-compensates'],
    en: 'The payment has failed, but the stock is still deducted.',
    'zh-CN': '付款失败了，库存却已经扣掉。',
  },
  { runs: ['saga-completes'], en: 'Other users see a half-finished order.', 'zh-CN': '别的用户看到了订单的中间状态。' },
  { runs: ['saga-restarts'], en: 'An order is stuck halfway after a crash.', 'zh-CN': '宕机后，订单卡在半路。' },
  {
    runs: ['tcc-frozen-forever', 'tcc-late-try'],
    en: 'The order is cancelled, but its money stays reserved.',
    'zh-CN': '订单取消了，预留的资源却一直不释放。',
  },
  {
    runs: ['tcc-money-from-nothing', 'tcc-empty-cancel'],
    en: 'A customer gets a refund without having paid.',
    'zh-CN': '客户没付过钱，却收到了退款。',
  },
];
