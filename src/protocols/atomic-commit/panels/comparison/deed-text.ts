import type { Translate } from '../../../../engine/i18n/translator';
import type { FaultName } from '../../explain/faults/fault-run';
import type { Lane } from '../../explain/faults/lanes';
import type { Moment } from '../../explain/faults/moments';

/**
 * What the process did before the fault: "C sends COMMIT to one of three". If a message is lost, it names who should get it. At the
 * same moment, another protocol can send another message: "C sends COMMIT / PreCommit to one of three".
 */
export function deedText(t: Translate, moment: Moment, fault: FaultName, twins: readonly Moment[] = [moment]): string {
  const { phase, count } = moment;
  const name = fault === 'participantDies' ? 'P1' : 'C';
  const [verb = '', record = ''] = phase.split('.');
  const lost = fault === 'messageLost' ? 'yes' : 'no';
  const same = twins.filter((twin) => twin.phase === phase);
  const message = [...new Set(same.map(({ deed }) => deed.split('.')[1]))].join(' / ');
  const id = verb === 'writes' ? verb : phase;
  return t(`atomic-commit.panel.compare.phase.${id}`, { name, count, record, lost, message, rows: same.length });
}

/** The fault and its moment: "C sends COMMIT to one of three, and dies." */
export function faultText(t: Translate, moment: Moment, fault: FaultName, twins?: readonly Moment[]): string {
  // A cut stops the messages that are still in flight.
  const isHeld = fault === 'cutOff' && moment.deed.startsWith('sends.');
  const deed = deedText(t, moment, fault, twins);
  return t(`atomic-commit.panel.compare.${fault}.claim`, { deed, held: isHeld ? 'yes' : 'no' });
}

/** What a participant got from the coordinator before the repair. */
export function toldText(t: Translate, { told, isLate }: Lane): string {
  if (told === null) return t('atomic-commit.panel.compare.told.unasked');
  if (told === 'QUERY-TO-COMMIT' || told === 'CanCommit') return t('atomic-commit.panel.compare.told.nothing');
  return t('atomic-commit.panel.compare.told', { message: told, late: isLate ? 'yes' : 'no' });
}
