import type { JSX } from 'react';
import type { Receipt } from '../../engine/contract/receipt';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import { heardText } from '../../engine/story/receipts';
import { cutTo, textWidth } from '../../engine/text/text-width';
import type { ClientDesign } from '../layout/client-designs';
import { type Box, middleOf } from '../stage/row';
import { spreadOut } from './place-receipts';
import { HeardLine, Label, Slip, signWidth, Tag, tagWidth } from './receipt-marks';

interface LastCallsProps {
  readonly receipts: readonly Receipt[];
  readonly cards: readonly Box[];
  readonly top: number;
  readonly design: ClientDesign;
}

const tagGap = 7;

/** Below the card of each real client: the receipt of its last call, and its tag, in one line. */
export function LastCalls({ receipts, cards, top, design }: LastCallsProps): JSX.Element[] {
  const t = useWords();
  const font = design.font - 2;
  const height = font + 6;
  const calls = cards
    .toSorted((a, b) => a.x - b.x)
    .flatMap((card) => receipts.filter(({ target }) => target === card.id).map((each) => fitCall(each, card, font, t)));
  const lefts = spreadOut(calls, [0, Math.max(...cards.map(({ x, width }) => x + width))]);
  return calls.map(({ receipt, name, heard, slip, tag }, i) => (
    <g key={receipt.target} transform={`translate(${lefts[i]} ${top + 2})`}>
      <g data-testid="receipt" data-heard={receipt.heard}>
        <Slip receipt={receipt} width={slip} height={height} rx="6" fill="var(--paper)" stroke="var(--ink-3)" />
        <Label text={name} x={0.4 * font} y={height / 2} font={font} fill="var(--ink-2)" />
        <HeardLine
          heard={receipt.heard}
          text={heard}
          x={0.4 * font + spaced(name, font)}
          y={height / 2}
          font={font}
          room={slip}
        />
      </g>
      <Tag receipt={receipt} x={slip + tagGap} y={0} width={tag} height={height} font={font} />
    </g>
  ));
}

interface Call extends Readonly<Record<'middle' | 'width' | 'slip' | 'tag', number>> {
  readonly receipt: Receipt;
  readonly name: string;
  readonly heard: string;
}

const spaced = (text: string, font: number, isBold = false): number =>
  text === '' ? 0 : textWidth(text, font, isBold) + 0.4 * font;

/** Below a narrow card, the name of the call gives way, and then the word next to its sign. */
function fitCall(receipt: Receipt, card: Box, font: number, t: Translate): Call {
  const tag = tagWidth({ ...receipt, entry: null }, font, t);
  const [sign, outside] = [(signWidth + 0.5) * font, tag && tag + tagGap + 2];
  const room = card.width - sign - outside;
  const word = t(heardText(receipt.heard));
  const heard = spaced(word, font, true) <= room ? word : '';
  const rest = room - spaced(word, font, true) - font;
  const name = rest < 3 * font ? '' : cutTo(t(receipt.name), rest, font);
  const slip = sign + spaced(name, font) + spaced(heard, font, true);
  return { receipt, name, heard, slip, tag, middle: middleOf(card), width: slip + outside };
}
