import type { JSX } from 'react';
import type { Saying } from './saying';
import './says.css';

interface SaysProps {
  readonly saying: Saying;
  readonly isBroken?: boolean;
}

/** The claim, and the reason below it. */
export function Says({ saying, isBroken = false }: SaysProps): JSX.Element {
  const { claim, reason, claimFit, reasonFit } = saying;
  return (
    <>
      {/* A new text is a new element, so that it fades in. */}
      <h1 key={claim} className={`story-claim fits-${claimFit}${isBroken ? ' is-broken' : ''}`} data-testid="claim">
        {/* A Chinese number stays with its measure word. */}
        {claim.replace(/(\d) (?=[台个条张])/g, '$1\u00a0')}
      </h1>
      <div className="story-because">
        <p key={reason} className={`story-reason fits-${reasonFit}`} data-testid="reason">
          {reason}
        </p>
      </div>
    </>
  );
}
