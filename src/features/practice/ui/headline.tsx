import { type JSX, useEffect, useId, useRef } from 'react';
import { useLanguageOf } from '../../../ui/controls/in-language';
import { useStoryMeasures } from '../../../ui/layout/use-story';
import { sayingOf } from '../../../ui/stage/saying';

import { focusHeading } from './focus-heading';

interface HeadlineProps {
  readonly claim: string;
  readonly reason: string;
}

/** A question or an answer, and a smaller line below it. It takes the focus, so that a screen reader reads it. */
export function Headline({ claim, reason }: HeadlineProps): JSX.Element {
  const measures = useStoryMeasures();
  const languageOf = useLanguageOf();
  const heading = useRef<HTMLHeadingElement>(null);
  const reasonId = useId();
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new text takes the focus
  useEffect(() => {
    focusHeading(heading.current);
    // A small window may have scrolled to the last answer.
    window.scrollTo(0, 0);
    heading.current?.scrollIntoView({ block: 'nearest' });
  }, [claim]);
  const isPhone = measures.kind === 'phone';
  // On a phone, the page would move the question itself into the small line.
  const { claimFit, reasonFit } = isPhone
    ? { claimFit: 'small', reasonFit: 'small' }
    : sayingOf(claim, reason, measures);
  return (
    <div className={isPhone ? 'study-headline' : 'study-headline story-says'}>
      <div className="story-headline">
        <h1
          ref={heading}
          tabIndex={-1}
          lang={languageOf(claim)}
          aria-describedby={reasonId}
          className={`story-claim fits-${claimFit}`}
          data-testid="study-claim"
        >
          {clausesOf(claim).map((clause, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two clauses can be equal
            <span key={i}>{clause}</span>
          ))}
        </h1>
      </div>
      <div className="story-because">
        <p id={reasonId} className={`story-reason fits-${reasonFit}`} data-testid="study-reason">
          {reason}
        </p>
      </div>
    </div>
  );
}

/** Chinese breaks best after its punctuation. A number stays with its unit. */
const clausesOf = (claim: string): readonly string[] =>
  claim.replace(/(\d) (?=m?s\b|\p{Script=Han})/gu, '$1\u00a0').match(/[^，。？]*[，。？]|[^，。？]+/g) ?? [];
