import type { JSX } from 'react';
import type { Token } from '../../engine/kernel/story';
import { isVote } from '../../engine/story/ballot-text';
import { textWidth } from '../../engine/text/text-width';
import { eraClass } from './mark';

export type Halves = readonly [title: string, detail: string];

interface BallotProps {
  readonly token: Token;
  readonly halves: Halves;
  readonly height: number;
}

/** A ballot with what its receiver compares: "vote S3", then "zxid 1.2". The centre is at 0, 0. */
export function BallotPill({ token, halves, height }: BallotProps): JSX.Element {
  const { title, detail, whole } = ballotWidths(halves, height);
  const font = fontFor(height);
  const plate = { y: -height / 2, height, rx: height / 2 };
  const text = { y: Math.round(font * 0.345), fontSize: font };
  return (
    <g className={`${isVote(token) && !token.final ? 'token-open' : 'token-filled'} ${eraClass(token.era)}`}>
      <rect className="token-plate" x={-whole / 2} width={whole} {...plate} />
      <text className="token-text" x={2 - detail / 2} {...text}>
        {halves[0]}
      </text>
      <g className="token-detail">
        <rect className="token-plate" x={title - whole / 2} width={detail} {...plate} />
        <text className="token-text" x={title / 2} {...text}>
          {halves[1]}
        </text>
      </g>
    </g>
  );
}

export function ballotWidths(halves: Halves, height: number): Readonly<Record<'title' | 'detail' | 'whole', number>> {
  const widthOf = (text: string): number => Math.round(textWidth(text, fontFor(height), true) + height * 0.6);
  const [title, detail] = [widthOf(halves[0]), widthOf(halves[1])];
  return { title, detail, whole: title + detail };
}

const fontFor = (height: number): number => Math.round(height * 0.64);
