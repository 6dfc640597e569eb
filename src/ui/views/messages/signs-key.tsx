import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { signs } from '../../../engine/messages/diagram/drawing';
import { drawSign, signWidth } from '../../../engine/messages/diagram/signs';
import { Shapes } from './shapes';
import { ems } from './use-glide';

const [margin, height] = [5, 20];

/** What the signs of the diagram mean, for the help. */
export function SignsKey(): JSX.Element {
  const t = useWords();
  const width = signWidth + 2 * margin;
  return (
    <ul className="story-key" data-testid="signs">
      {signs.map((sign) => (
        <li key={sign}>
          <svg
            aria-hidden="true"
            style={{ width: ems(width) }}
            viewBox={`${-margin} ${-height / 2} ${width} ${height}`}
          >
            <Shapes shapes={drawSign(sign)} />
          </svg>
          {t(`exchange.sign.${sign}`)}
        </li>
      ))}
    </ul>
  );
}
