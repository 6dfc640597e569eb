import { pageSizes, widestPhone, zoomedWindow } from './designs';
import { edgesOf } from './edges-of';
import type { Kind } from './geometry';
import { layoutOf, pageBox } from './layout-of';
import { stageParts } from './parts';

/** An embed keeps a part of the window for its bar. */
const windowHeight = 'var(--window-height, 100dvh)';

const fitting = ({ width, height }: Readonly<Record<'width' | 'height', number>>): string =>
  `min(100vw / ${width}, ${windowHeight} / ${height})`;

function ruleFor(kind: Kind): string {
  const page = pageSizes[kind === 'compact' ? 'laptop' : kind];
  const box = pageBox({ ...page, kind });
  const view = kind === 'phone' ? null : ({ name: 'states' } as const);
  const properties = {
    // A short phone scrolls instead of shrinking its texts.
    '--u': kind === 'phone' ? `min(100vw / ${page.width}, max(1px, ${windowHeight} / ${page.height}))` : fitting(page),
    '--page-width': page.width,
    '--page-height': page.height,
    '--header-room': page.header,
    ...edgesOf(layoutOf({ box, kind, parts: { ...stageParts, shortcuts: true, controls: 'buttons', view } })),
  };
  const lines = Object.entries(properties).map(([name, value]) => `${name}: ${value};`);
  return `[data-edges="${kind}"], ${kind === 'laptop' ? '.story' : `.story[data-kind="${kind}"]`} { ${lines.join(' ')} }`;
}

/**
 * The unit of each kind of page, and the edges of Play on it. The build adds them to story.css, because the first picture can have no
 * inline styles. They also place what stands outside a frame, in a `.story` or with `data-edges`.
 */
export const pageStyles: string = `${(['laptop', 'projector', 'phone', 'compact'] as const).map(ruleFor).join('\n')}
@media (min-width: ${widestPhone + 1}px) and (max-width: ${zoomedWindow.width}px) and (max-height: ${zoomedWindow.height}px) {
  .story[data-kind="phone"] { --u: max(1px, ${fitting(zoomedWindow.units)}); }
  html:root { --type-unit: max(1px, ${fitting(zoomedWindow.units)}); }
}
`;
