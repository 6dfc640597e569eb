import { select } from 'd3-selection';
import { type JSX, type RefObject, useLayoutEffect } from 'react';
import type { Footer } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import type { ScaledRing } from '../../engine/story/rings';
import { textWidth } from '../../engine/text/text-width';
import type { PlayerState } from '../../state/player/contract';
import { timeLeft } from '../../state/player/playback/time-left';
import { stageWorld } from '../../state/player/position';
import { usePlayerStore } from '../../state/player/use-player';
import { useReducedMotion } from '../hooks/reduced-motion';
import type { CardProps } from './card-props';
import { footerLineOf } from './card-wrapped';

interface CardFooterProps extends CardProps {
  readonly footer: Footer;
  readonly ring: ScaledRing | null;
  readonly now: number;
}

interface Countdown {
  readonly ring: ScaledRing | null;
  textAt(now: number): string;
}

export function CardFooter({ footer, ring, now, ...props }: CardFooterProps): JSX.Element {
  const { room, font, ...position } = footerLineOf(props);
  const textAt = (instant: number): string =>
    footerTexts(footer, instant, props.words).find((text) => textWidth(text, font) <= room) ?? '';
  return (
    <text
      ref={(element) => void select(element).datum<Countdown>({ ring, textAt })}
      className={footer.isAlarming ? 'card-footer is-alarming' : 'card-footer'}
      fontSize={font}
      {...position}
    >
      {textAt(now)}
    </text>
  );
}

function footerTexts({ texts, until, next }: Footer, now: number, words: Translate): readonly string[] {
  const left = (until ?? now) - now;
  if (left <= 0 && next !== undefined) return footerTexts(next, now, words);
  const seconds = (Math.max(0, left) / 1e6).toFixed(1);
  return texts.map(({ id, values }) => words(id, { ...values, seconds }));
}

/** Keeps the seconds in the footers in step with the rings of their cards. */
export function useRunningFooters(picture: RefObject<SVGSVGElement | null>): void {
  const player = usePlayerStore();
  const isCalm = useReducedMotion();
  useLayoutEffect(() => {
    const footers = select(picture.current).selectAll<SVGTextElement, Countdown>('.card-footer');
    const write = (state: PlayerState): void => {
      footers.each(function ({ ring, textAt }) {
        const isStill = ring === null || (isCalm && state.isPlaying);
        const ofRing = isStill ? 0 : ring.due - timeLeft(state, ring.owner, ring.timer);
        const text = textAt(Math.max(stageWorld(state).now, ofRing));
        if (text !== this.textContent) this.textContent = text;
      });
    };
    write(player.getState());
    return player.subscribe(write);
  });
}
