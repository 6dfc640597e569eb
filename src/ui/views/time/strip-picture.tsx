import type { JSX } from 'react';
import { type Strip, stripSize } from './strip';
import './strip.css';

/** The lanes of a run in a small picture. It is empty until they are known. */
export function StripPicture({ strip }: { readonly strip: Strip | null }): JSX.Element {
  const { width, height } = stripSize;
  return (
    <svg className="strip" viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" aria-hidden="true">
      {strip?.paths.map(({ look, d }) => (
        <path key={look} className={look} d={d} strokeWidth={strip.bar} />
      ))}
    </svg>
  );
}
