import type { JSX, PropsWithChildren } from 'react';
import { useStoryMeasures } from '../use-story';
import { NoticeLine, useIsNoticed } from './notice-line';
import { ProtocolName } from './protocol-name';
import './caption.css';

/** The line above the claim: the protocol, and either the name of the run or a question. */
export function Caption({ children }: PropsWithChildren): JSX.Element {
  // A projector has no head, so notices stand here.
  const { kind } = useStoryMeasures();
  const isNoticed = useIsNoticed() && kind === 'projector';
  return (
    <div className="story-caption">
      <strong className="story-protocol">
        <ProtocolName />
      </strong>
      {isNoticed ? <NoticeLine /> : children}
    </div>
  );
}
