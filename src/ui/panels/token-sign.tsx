import type { JSX } from 'react';
import type { Token } from '../../engine/contract/story';
import { Mark, markWidth } from '../stage/mark';
import { markOf } from '../stage/pill';

const height = 20;

/** The mark of a message in a line of text. */
export function TokenSign({ token }: { readonly token: Token }): JSX.Element {
  const width = markWidth(token, height) + 3;
  return (
    <svg className="token-box" viewBox={`${-width / 2} -12 ${width} 24`} aria-hidden="true">
      <Mark {...markOf(token)} height={height} />
    </svg>
  );
}
