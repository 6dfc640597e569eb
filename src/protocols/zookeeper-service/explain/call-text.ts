import { shortened } from '../../zookeeper/model/data/txn-text';
import { type Answer, type Call, isWrite, pathOf } from '../model/calls';
import { readCommand } from '../model/shell/commands';

const verbs: Partial<Record<Call['type'], string>> = {
  ...{ getData: 'get', setData: 'set', getChildren: 'ls', getACL: 'getAcl', setACL: 'setAcl' },
  ...{ closeSession: 'close', auth: 'addauth' },
};

export const verbOf = (type: string): string => verbs[type as Call['type']] ?? type;

/** A call in the words of zkCli. */
export function callText(call: Call): string {
  const flags = [
    call.type === 'create' && call.life === 'ephemeral' && '-e',
    call.type === 'create' && call.isSequential && '-s',
    'watch' in call && call.watch && '-w',
  ];
  const words = [verbOf(call.type), ...flags, 'path' in call && call.path, 'data' in call && call.data];
  return shortened(words.filter(Boolean).join(' '));
}

export const answerText = ({ error, path, data, names, count }: Answer): string =>
  shortened(error ?? path ?? data ?? (names && `[${names.slice(0, 20).join(', ')}]`) ?? count?.toString() ?? 'OK');

/** What a command of the user asks for. */
export interface Asked {
  /** The type of its call, or of the command if that is not one call. */
  readonly type: string;
  readonly effect: 'writes' | 'reads' | 'other';
  readonly isOneCall: boolean;
  readonly path: string;
  readonly data: string;
  readonly watch: boolean;
}

const writing = ['deleteall', 'setAclTree', 'setquota', 'delquota'];
const reading = /^(get|exists|list|multiRead|whoAmI)/;

export function askedBy(words: readonly string[]): Asked {
  const read = readCommand(words);
  const command = read.ok ? read.value : null;
  const call = command && 'call' in command ? command.call : null;
  const what = call ?? command;
  const type = what?.type ?? '';
  const writes = call === null ? writing.includes(type) : isWrite(call);
  return {
    ...{
      type,
      effect: writes ? 'writes' : reading.test(type) ? 'reads' : 'other',
      isOneCall: command?.type === 'call',
    },
    path: (call && pathOf(call)) ?? (what && 'path' in what ? what.path : ''),
    data: (call && 'data' in call && call.data) || '',
    watch: what !== null && 'watch' in what && what.watch,
  };
}
