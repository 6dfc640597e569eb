import { bottomBarHeight, fixedShare, lowLaptopWindow, pageSizes, usualPhoneWindow } from './designs';
import { edgesOf } from './edges-of';
import type { Kind } from './geometry';
import { layoutOf, pageBox } from './layout-of';
import { type Parts, stageParts, type ViewPart } from './parts';
import type { Viewport } from './window-shapes';

export { expandMediaQueries } from './window-shapes';

/** An embed keeps a part of the window for its bar. */
const windowHeight = 'var(--window-height, 100dvh)';

/** It divides last, because Firefox rounds each viewport length down to 1/60 px. That would move controls off their drawings. */
const fitting = (
  { width, height }: Readonly<Record<'width' | 'height', number>>,
  room: string = windowHeight,
): string => `calc(min(100vw * ${height} / ${width}, ${room}) / ${height})`;

/** As in `measure`. */
function unitOf(name: keyof typeof pageSizes): string {
  const fit = fitting(pageSizes[name]);
  if (name === 'projector') return fit;
  return `max(${name === 'laptop' ? fit : '1px'}, ${fixedShare}px + ${1 - fixedShare} * ${fit})`;
}

const playParts: Parts = { ...stageParts, shortcuts: true, hasRead: true, controls: 'buttons' };
const onPhone = layoutOf({
  box: pageBox({ ...usualPhoneWindow, kind: 'phone' }),
  kind: 'upright',
  parts: { ...playParts, client: true },
});

/** The size of a laptop's window in units, and the edges of Play in it. */
function onLaptop(window: Viewport, view: ViewPart | null): object {
  const fit = Math.min(window.width / pageSizes.laptop.width, window.height / pageSizes.laptop.height);
  const unit = Math.max(fit, fixedShare + (1 - fixedShare) * fit);
  const [width, height] = [window.width / unit, window.height / unit];
  const layout = layoutOf({
    box: pageBox({ width, height, kind: 'laptop' }),
    kind: 'laptop',
    parts: { ...playParts, client: true, view },
  });
  return { '--page-width': width, '--page-height': height, ...edgesOf(layout) };
}

const declarations = (properties: object): string =>
  Object.entries(properties)
    .map(([name, value]) => `${name}: ${value};`)
    .join(' ');

function ruleFor(kind: Kind): string {
  const page = pageSizes[kind === 'compact' ? 'laptop' : kind];
  const box = pageBox({ ...page, kind });
  const view = kind === 'phone' ? null : ({ name: 'states' } as const);
  const properties = {
    '--u': unitOf(kind === 'compact' ? 'laptop' : kind),
    '--page-width': page.width,
    '--page-height': page.height,
    '--header-room': page.header,
    ...edgesOf(layoutOf({ box, kind, parts: { ...playParts, view } })),
  };
  return `[data-edges="${kind}"], ${kind === 'laptop' ? '.story' : `.story[data-kind="${kind}"]`} { ${declarations(properties)} }`;
}

/**
 * The unit of each kind of page, and the edges of Play on it. The build adds them to story.css, because the first picture can have no
 * inline styles. They also place what stands outside a frame, in a `.story` or with `data-edges`.
 */
export const pageStyles: string = `${(['laptop', 'projector', 'phone', 'compact'] as const).map(ruleFor).join('\n')}
.shell-wide .run-frame { ${declarations(onLaptop(pageSizes.laptop, { name: 'states' }))} }
.shell-low .run-frame { ${declarations(onLaptop(lowLaptopWindow, null))} }
.shell .run-frame[data-shape] { ${declarations(edgesOf(onPhone))} }
.embed .story[data-kind="phone"] { --u: ${fitting(pageSizes.phone, `max(${pageSizes.phone.height}px, ${windowHeight})`)}; }
.story { --foot-room: 0; }
@media (--bottom-bar) { .story { --foot-room: ${bottomBarHeight}; } }
@media (--sideways) {
  [data-edges="phone"], .story[data-kind="phone"] { --u: ${unitOf('sideways')}; }
  html:root { --type-unit: ${unitOf('sideways')}; }
}
`;
