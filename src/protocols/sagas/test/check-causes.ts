import { processOf } from '../../../engine/kernel/world';
import { falseCauses } from '../../shared/test/causes';
import { recordOf } from '../model/state';

/** A cause has the amounts of the last commit that the disk has saved. One write can save several. */
export const checkCauses = (play) =>
  falseCauses(play, ['applied', 'tried', 'compensated', 'released', 'refused'], ({ before, own, claim }) => {
    const { stable } = own.disk;
    const { disk, state } = processOf(before, own.id);
    const versions = [disk.stable, ...state.context.commits.map(({ database }) => database)];
    const [had, has] = [versions[versions.indexOf(disk.writing?.stable) - 1]?.free, stable.free];
    const { amount } = recordOf(stable, claim.says.values.order);
    const texts = {
      applied: `${had} → ${has} (deducted ${had - has})`,
      tried: `${had} → ${has} (froze ${had - has})`,
      compensated: `${had} → ${has} (gave ${has - had} back)`,
      released: `${had} → ${has} (released ${has - had})`,
      refused: has < amount && `${has} < ${amount} (too little)`,
      empty: `${had} → ${had} (nothing to give back)`,
      late: `${has} → ${has} (the order was cancelled)`,
      repeated: `${has} → ${has} (had this call before)`,
    };
    return [`${own.kind === 'stock' ? 'stock' : 'balance'} ${texts[claim.kind]}`];
  });
