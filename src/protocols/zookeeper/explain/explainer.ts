import type { Explainer } from '../../../engine/contract/describe';
import type { ZooKeeper } from '../model/state';
import { otherwise } from './otherwise';
import { answer, questions } from './questions/questions';

/** Answers "Why?" about runs of ZooKeeper. */
export const explainer: Explainer<ZooKeeper> = { otherwise, questions, answer };
