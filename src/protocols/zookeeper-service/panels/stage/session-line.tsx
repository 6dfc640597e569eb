import { select } from 'd3-selection';
import { type JSX, useLayoutEffect, useRef } from 'react';
import type { Translate } from '../../../../engine/i18n/translator';
import { useWords } from '../../../../engine/i18n/use-words';
import type { PlayerState } from '../../../../state/player/contract';
import { shown } from '../../../../state/player/shown';
import { usePlayerStore } from '../../../../state/player/use-player';
import { textWidth } from '../../../../ui/layout/text-width';
import type { Session } from '../../explain/overview';
import { say } from '../../explain/story/say';

interface SessionProps {
  readonly session: Session;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly size: number;
}

/** The session of a client as the servers see it. */
export function SessionLine({ now, ...props }: SessionProps & { readonly now: number }): JSX.Element {
  const t = useWords();
  const { session, x, y } = props;
  const { text, size } = wordsAt(now, props, t);
  return (
    <g className={`service-session is-${session.state}`} data-session={session.state}>
      {session.state === 'open' && (
        <title>{t(say('stage.session.about', { seconds: session.tracked.timeout / 1000 }))}</title>
      )}
      <text className="service-left" x={x} y={y + props.size * 0.35} fontSize={size}>
        {text}
      </text>
    </g>
  );
}

/** D3 keeps its seconds at the playhead, like the ring. */
export function RunningSession(props: SessionProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const group = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    const line = select(group.current).select('text');
    const write = (state: PlayerState): void => {
      const { text, size } = wordsAt(shown(state).playhead, props, t);
      if (text !== line.text() || size !== line.attr('font-size')) line.text(text).attr('font-size', size);
    };
    write(player.getState());
    return player.subscribe(write);
  });
  return (
    <g ref={group}>
      <SessionLine {...props} now={shown(player.getState()).playhead} />
    </g>
  );
}

/** The longest words that fit. */
function wordsAt(
  now: number,
  { session, width, size }: SessionProps,
  t: Translate,
): { readonly text: string; readonly size: string } {
  const [long, short] = statesOf(session, now / 1000, t);
  const text =
    [`${t(say('stage.session'))} ${long}`, long].find((each) => textWidth(each, size * 0.85) <= width) ?? short;
  return { text, size: Math.min(size, width / textWidth(text, 1)).toFixed(1) };
}

/** One number at a time: the rest of the timeout, and after it the time until the leader checks. */
function statesOf(session: Session, nowMs: number, t: Translate): readonly [long: string, short: string] {
  const text = (key: string, ms = 0): string =>
    t(say(`stage.session.${key}`, { seconds: (Math.max(0, ms) / 1000).toFixed(1) }));
  if (session.state !== 'open') return [text(session.state), text(session.state)];
  const { heardAt, expiresAt, timeout } = session.tracked;
  const left = Math.min(timeout, heardAt + timeout - nowMs);
  return left > 0
    ? [text('open', left), text('short', left)]
    : [text('overdue', expiresAt - nowMs), text('overdue.short')];
}
