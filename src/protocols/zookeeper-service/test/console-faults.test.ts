import { expect, it } from 'vitest';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Shell } from '../../../engine/contract/shell';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { withFaults } from '../../../engine/runs/shell-faults';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { serviceEntry } from '../entries';
import { shell as zkCli } from '../explain/shell';

it('the console shows a fault before its effect', () => {
  const front = '---\nservers: 3\nclients: {A: {servers: [S3]}}\n---';
  const lines = ['run settled', 'A get /', 'drop CALL A -> S3', 'crash leader', 'run 100ms'];
  const script = scriptOf([front, ...lines].join('\n'), [serviceEntry]);
  const { trace } = perform(script);
  const shell = zkCli as unknown as Shell<ProtocolTypes>;
  const shown = shell
    .users(trace.setup)
    .flatMap((user) =>
      withFaults(shell.screen(trace, user).printed, trace, script.entry as unknown as ProtocolEntry, user),
    );
  expect(shown.map(({ text }) => text).join('\n')).toMatch(/get \/\ndrop CALL A -> S3\ncrash S3\n.*Disconnected/s);
});
