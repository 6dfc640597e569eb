import { bottomBarHeight, fixedShare, pageSizes } from './designs';
import { edgesOf } from './edges-of';
import type { Kind } from './geometry';
import { layoutOf, pageBox } from './layout-of';
import { stageParts } from './parts';

export { expandMediaQueries } from './window-shapes';

/** An embed keeps a part of the window for its bar. */
const windowHeight = 'var(--window-height, 100dvh)';

const fitting = ({ width, height }: Readonly<Record<'width' | 'height', number>>): string =>
  `min(100vw / ${width}, ${windowHeight} / ${height})`;

/** As in `measure`. */
function unitOf(name: keyof typeof pageSizes): string {
  const fit = fitting(pageSizes[name]);
  if (name === 'projector') return fit;
  return `max(${name === 'laptop' ? fit : '1px'}, ${fixedShare}px + ${1 - fixedShare} * ${fit})`;
}

function ruleFor(kind: Kind): string {
  const page = pageSizes[kind === 'compact' ? 'laptop' : kind];
  const box = pageBox({ ...page, kind });
  const view = kind === 'phone' ? null : ({ name: 'states' } as const);
  const properties = {
    '--u': unitOf(kind === 'compact' ? 'laptop' : kind),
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
.story { --foot-room: 0; }
@media (--bottom-bar) { .story { --foot-room: ${bottomBarHeight}; } }
@media (--sideways) {
  [data-edges="phone"], .story[data-kind="phone"] { --u: ${unitOf('sideways')}; }
  html:root { --type-unit: ${unitOf('sideways')}; }
}
`;
