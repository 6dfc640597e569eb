import type { JSX, PropsWithChildren } from 'react';
import type { RunHeading } from '../../engine/story/run-heading';
import { useStoryMeasures } from '../layout/use-story';
import { NoticeLine, useIsNoticed } from './notice-line';
import { ProtocolName } from './protocol-name';
import './caption.css';

/** The line above the claim: the protocol, and either the name of the run or a question. */
export function Caption({
  heading,
  children,
}: PropsWithChildren<{ readonly heading?: RunHeading | undefined }>): JSX.Element {
  // A projector has no head, so notices stand here.
  const { kind } = useStoryMeasures();
  const isNoticed = useIsNoticed() && kind === 'projector';
  return (
    <div className="story-caption">
      <strong className="story-protocol">
        <ProtocolName heading={heading} />
      </strong>
      {isNoticed ? <NoticeLine /> : heading?.title ? <span className="story-run">{heading.title}</span> : children}
    </div>
  );
}
