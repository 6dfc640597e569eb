import { modelOf } from '../../../engine/contract/model';
import { basicModel } from './basic';
import { commitModel } from './commit';
import { fastModel } from './fast';
import { multiModel } from './multi';

export const models = [modelOf(basicModel), modelOf(multiModel), modelOf(fastModel), modelOf(commitModel)];
