import { type JSX, useMemo } from 'react';
import { encode } from 'uqr';
import { useWords } from '../../../engine/i18n/use-words';

/** A camera at the back of a room cannot read the code of a longer link. */
export const longestQrText = 1_200;

/** Black on white in both themes, because some cameras read nothing else. */
export function QrCode({ link }: { readonly link: string }): JSX.Element {
  const { size, data } = useMemo(() => encode(link, { border: 2 }), [link]);
  const outline = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  return (
    <svg
      className="qr-code"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label={useWords()('class.qr')}
      data-link={link}
      data-testid="qr-code"
    >
      <path d={outline} />
    </svg>
  );
}
