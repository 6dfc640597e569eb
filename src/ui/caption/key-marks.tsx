import type { JSX } from 'react';
import type { Era } from '../../engine/contract/story';
import type { TokenForm } from '../../engine/contract/token-form';
import type { Translate } from '../../engine/i18n/translator';
import { ownName, type Speaker } from '../../engine/story/own-name';
import { eraColour, eraInk } from '../stage/era-colour';
import { Mark } from '../stage/mark';

export interface KeyMark {
  readonly id: string;
  readonly mark: JSX.Element;
}

/** A log entry that is not committed, and one that is. */
export function keyMarks(era: Era, committed = era): readonly KeyMark[] {
  const mid = eraColour(committed, '-mid');
  return [
    { id: 'key.open', mark: <rect {...box} stroke={eraInk(era)} /> },
    { id: 'key.committed', mark: <rect {...box} stroke={mid} fill={mid} /> },
  ];
}

export const voteMarks = (forms: readonly TokenForm[]): readonly KeyMark[] =>
  forms.map((form) => ({
    id: `key.${form}`,
    mark: (
      <g transform="translate(12.5 10.5)">
        <Mark form={form} label="" era="vacant" final={false} height={15} />
      </g>
    ),
  }));

/** A protocol can have its own word for a mark. */
export const keyName = (t: Translate, speaker: Speaker, id: string): string =>
  ownName(t, speaker, id, t(`story.${id}`));

/** The dark foot of a lane in the time line. */
export const writeMark: KeyMark = {
  id: 'key.write',
  mark: <rect y="8" width="25" height="5" rx="1.6" fill="var(--ink)" />,
};

export const markView = '0 0 25 21';
const box = { x: 1, y: 1, width: 23, height: 19, rx: 4, strokeWidth: 2, fill: 'var(--paper)' } as const;
