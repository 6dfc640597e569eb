import type { WritableRule } from '../../../engine/contract/exam';
import * as written from '../model/written';
import * as cases from './cases';

export const rules: readonly WritableRule[] = [
  {
    ...written.promises,
    drawCase: cases.promises,
    inputs: { ballot: 'number', promised: 'number', accepted: '{ballot, value} | null' },
    returns: 'boolean',
    body: ['return ballot > promised;'],
  },
  {
    ...written.onAccept,
    drawCase: cases.onAccept,
    inputs: { ballot: 'number', value: 'string', promised: 'number', accepted: '{ballot, value} | null' },
    returns: '{accept: boolean, promised: number}',
    body: ['if (ballot < promised) return { accept: false, promised };', 'return { accept: true, promised: ballot };'],
  },
  {
    ...written.pickValue,
    drawCase: cases.pickValue,
    inputs: { own: 'string', reports: '({ballot, value} | null)[]', acceptors: 'number' },
    returns: 'string',
    body: [
      'const votes = reports.filter((report) => report !== null);',
      'if (votes.length === 0) return own;',
      'return votes.reduce((a, b) => (b.ballot > a.ballot ? b : a)).value;',
    ],
  },
];
