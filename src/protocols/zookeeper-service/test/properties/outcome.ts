import type { Protocol } from '../../../../engine/kernel/protocol';
import { perform } from '../../../../engine/scenario/play';
import { scriptOf } from '../../../shared/test/script';
import { serviceEntry } from '../../entries';
import { service } from '../../model/protocol';
import type { Service } from '../../model/state';

/** A scenario on few lines. Its commands begin when all clients are connected. */
export interface Case {
  readonly front?: Readonly<Record<string, string>>;
  readonly commands: string;
}

/** S3 leads. A is on S1, and B is on S3. */
const usual = {
  servers: '3',
  clients: '{A: {servers: [S1, S2], shuffle: off, timeout: 4s}, B: {servers: [S3]}}',
  znodes: '{/a: x}',
};

/** What goes wrong in a case: the broken invariants, and then the lines of the commands that fail. */
export function failuresIn({ front, commands }: Case, protocol: Protocol<Service> = service): readonly string[] {
  const fields = Object.entries({ ...usual, ...front }).map(([key, value]) => `${key}: ${value}`);
  const lines = ['---', ...fields, '---', 'run settled', ...commands.split(/\s*[|\n]\s*/)];
  const script = scriptOf(lines.join('\n'), [{ ...serviceEntry, protocol }]);
  const { brokenInvariants, failedExpectations, refused, unreached } = perform(script);
  if (refused !== null) throw new Error(JSON.stringify(refused));
  const failed = [...failedExpectations.map(({ command }) => command.place), ...(unreached ? [unreached] : [])];
  return [...brokenInvariants, ...failed.map(({ line }) => lines[line - 1] ?? '')];
}
