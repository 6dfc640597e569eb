import type { Translate } from '../../../engine/i18n/translator';

export function faultText(command: string, t: Translate): string {
  const [verb = '', name = ''] = command.split(' ');
  return t(`class.fault.${verb}`, { name });
}
