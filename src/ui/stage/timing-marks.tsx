import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { isFar } from '../../engine/kernel/timing-changes';
import { textWidth } from '../../engine/text/text-width';
import type { CardProps } from './card-props';
import { type ChangedLinks, changedLinks } from './changed-links';
import { type Sky, within } from './flights';
import { middleOf } from './row';
import { sizes as allSizes, type Sizes } from './sizes';
import { type Point, translateTo } from './ways';

/** More labels on single links would cover each other. */
const mostLabels = 4;

const fontOf = ({ kept }: Sizes): number => Math.max(12, Math.round(0.82 * kept));
const widthOf = (text: string, font: number): number => textWidth(text, font, true) + 0.8 * font;

/** The links that differ from the setup: a sign for all of them, a sign on a card for its own, or a dotted arc. */
export function LinkMarks({ sky }: { readonly sky: Sky }): JSX.Element {
  const words = useWords();
  const { world, row, measures, wayOf } = sky;
  const font = fontOf(allSizes[measures.kind]);
  const changed = changedLinks(world, words);
  const hasLabels = changed.filter(({ to }) => to !== null).length <= mostLabels;
  const markOf = ({ from, to, label }: ChangedLinks): JSX.Element | null => {
    const box = from === null ? undefined : row.boxes[from];
    if (from === null || box === undefined) {
      const text = words('story.stage.allLinks', { label });
      const at = { x: measures.width - measures.margin - widthOf(text, font) / 2, y: measures.sky.top + font };
      return <Sign text={text} at={at} font={font} />;
    }
    if (to === null) {
      const long = isFar(world, box.id) ? words('story.stage.far', { label }) : label;
      const text = widthOf(long, font) <= box.width + font / 2 ? long : label;
      const half = widthOf(text, font) / 2;
      const at = { x: within([half, measures.width - half], middleOf(box)), y: row.top - 0.7 * font - 1 };
      return <Sign text={text} at={at} font={font} />;
    }
    // A picture that stacks its processes has no arcs between them.
    if (box.x === row.boxes[to]?.x) return null;
    const way = wayOf(from, to);
    return (
      <>
        <path className="sky-changed" d={way.path(0, 1)} />
        {hasLabels && <Sign text={label} at={way.at(0.5)} font={font} />}
      </>
    );
  };
  return (
    <>
      {changed.map((each) => (
        <g key={`${each.from} ${each.to}`}>{markOf(each)}</g>
      ))}
    </>
  );
}

/** On the lower edge of a card whose disk differs from the setup. */
export function DiskMark({ box, row, sizes, words, slowness }: CardProps & { readonly slowness: number }): JSX.Element {
  const font = fontOf(sizes);
  const textOf = (isShort: boolean): string => words('story.stage.changedDisk', { isSlow: slowness > 1, isShort });
  const text = textOf(widthOf(textOf(false), font) > box.width);
  return <Sign text={text} at={{ x: middleOf(box), y: row.bottom + 0.2 * font }} font={font} />;
}

function Sign({ text, at, font }: { readonly text: string; readonly at: Point; readonly font: number }): JSX.Element {
  const [width, height] = [widthOf(text, font), 1.3 * font];
  return (
    <g className="timing-sign" transform={translateTo(at)}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={4} />
      <text y={font * 0.34} fontSize={font}>
        {text}
      </text>
    </g>
  );
}
