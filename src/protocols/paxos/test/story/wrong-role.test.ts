import { expect, it } from 'vitest';
import { createTranslator } from '../../../../i18n/translator';
import { last } from '../../../../kernel/vector';
import { perform } from '../../../../scenario/play';
import { tell } from '../../../../story/telling';
import { scriptOf } from '../../../shared/test/script';
import { entries } from '../../entries';

const t = createTranslator('en');

it.each([
  ['paxos', 'A1 propose x', 'Only a proposer can propose a value.'],
  ['fast-paxos', 'A1 propose x', 'Only a proposer can propose a value.'],
  ['paxos-commit', 'C transfer 10', 'Clients talk to the participants, such as P1.'],
])('%s says why nothing follows from %s', (protocol, request, reason) => {
  const script = scriptOf(`---\nprotocol: ${protocol}\n---\nrun 100ms\n${request}\n`, entries);
  const because = last(tell(perform(script).trace, script.entry.story).scenes)?.claim.because;
  expect(because && t(because)).toBe(reason);
});
