import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';

export const say = (key: string, values: Facts = {}): Sentence => ({ id: `zookeeper.answers.${key}`, values });
