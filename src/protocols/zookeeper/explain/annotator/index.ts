import type { Annotator } from '../../../../engine/contract/annotator';
import type { ZooKeeper } from '../../model/state';
import { portrait } from '../portrait';
import { accountOf } from './account';
import { giveaways } from './giveaways';
import { marks } from './marks';
import { reception } from './reception';

export const annotator: Annotator<ZooKeeper> = {
  marks,
  reception,
  giveaways,
  account: (context) => accountOf(context, portrait),
};
