import type { Explainer } from '../../../engine/contract/describe';
import { otherwiseIn } from '../../shared/portrait';
import type { AtomicCommit } from '../model/state';
import { portrait } from './portrait';
import { answer, questions } from './questions';

export const explainer: Explainer<AtomicCommit> = { otherwise: otherwiseIn(portrait), questions, answer };
