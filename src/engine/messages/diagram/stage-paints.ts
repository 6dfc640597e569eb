import type { Coloured, Place, Story } from '../../contract/story';
import type { ProcessId, StepIndex } from '../../kernel/ids';
import type { ProtocolTypes } from '../../kernel/protocol';
import type { Trace } from '../../kernel/trace';
import { processOf } from '../../kernel/world';
import { colourOfEra } from '../../story/colour-of-era';
import type { Send } from '../exchange-types';
import { nearbyWorldsOf } from '../step-context';
import type { PlacedMark } from './rows';
import { type EraPaint, eraPaints, type Paint } from './shapes';

/** The colours that the stage gives to a message, and to the card of a process that has taken a role. */
export interface StagePaints {
  ofSend(send: Send): Paint;
  ofRole(mark: PlacedMark): Paint;
}

const cache = new WeakMap<Send | PlacedMark, Paint>();

/** A colour needs the world of its step, which costs a replay. So only the rows that are drawn get one. */
export function stagePaints<P extends ProtocolTypes>(trace: Trace<P>, story: Story<P>): StagePaints {
  const worlds = nearbyWorldsOf(trace);
  const placeAt = (step: StepIndex, id: ProcessId | undefined): Place | undefined => {
    const world = worlds(step);
    const process = id === undefined ? undefined : processOf(world, id);
    return process && story.place(process, world);
  };
  return {
    ofSend: cached(({ step, from, messages: [first] }: Send) => {
      const token = first && story.tokens(first.content, worlds(step))[0];
      if (token?.form === 'vote') return 'vote';
      // A heartbeat has no token.
      return eraPaint(token ?? placeAt(step, from)) ?? 'ink';
    }),
    ofRole: cached(({ step, track }: PlacedMark) => cardPaint(placeAt(step, track.processes[0]))),
  };
}

const cached =
  <Part extends Send | PlacedMark>(find: (part: Part) => Paint) =>
  (part: Part): Paint => {
    const paint = cache.get(part) ?? find(part);
    cache.set(part, paint);
    return paint;
  };

function eraPaint(part: Coloured | undefined): EraPaint | undefined {
  const colour = colourOfEra(part?.colour ?? part?.era ?? 'none');
  if (colour === 'none') return undefined;
  return colour === 'vacant' ? 'vote' : eraPaints[colour - 1];
}

function cardPaint(place: Place | undefined): Paint {
  const paint = place?.role === 'looking' ? 'vote' : eraPaint(place);
  if (paint === undefined || place?.role === 'joining') return 'shade';
  return paint !== 'vote' && (place?.role === 'leads' || place?.role === 'proposes') ? paint : `${paint}Soft`;
}
