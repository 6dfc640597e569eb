import type { Box } from '../layout/box';
import { leastHandheldText } from '../layout/geometry';
import { useStoryMeasures } from '../layout/use-story';
import { textSizeIn } from './text-size';

const [onProjector, onLaptop] = [24, 13];

/** A view would rather show less than have smaller text than this, in the units of its box. Unless it `grows`, only a projector enlarges it. */
export function useLeastText(box: Box, { grows } = { grows: true }): number {
  const { kind, smallestFont, isHandheld } = useStoryMeasures();
  if (isHandheld) return leastHandheldText;
  // Half a projector has the stage of a phone, enlarged until its smallest font is that of a projector.
  const isProjected = kind === 'projector' || smallestFont !== undefined;
  const grown = textSizeIn(box, 0);
  if (isProjected) return Math.max(onProjector, grown);
  // A band with a little spare height is no reason to leave anything out.
  return grows && grown >= onProjector ? grown : kind === 'compact' ? onLaptop : 0;
}
