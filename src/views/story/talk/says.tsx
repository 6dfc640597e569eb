import type { JSX, ReactNode } from 'react';
import { usePlayer } from '../../../player/use-player';
import { lateExtra } from './late-extra';
import type { Saying } from './saying';
import './says.css';

/** At first, all blocks are alike. */
const MarksKey = lateExtra((parts) => parts.MarksKey);

interface SaysProps {
  readonly saying: Saying;
  readonly isBroken?: boolean;
  /** Shown at the right end of the reason. The default is the key of the blocks. */
  readonly children?: ReactNode;
}

/** The claim, and the reason below it. */
export function Says({ saying, isBroken = false, children }: SaysProps): JSX.Element {
  const { claim, reason, claimFit, reasonFit } = saying;
  // The scenario language loads after the first picture.
  const isWhole = usePlayer(({ entry }) => entry.dialect.requests.length > 0);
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
        {children ?? (isWhole && <MarksKey room={saying.room} />)}
      </div>
    </>
  );
}
