import type { JSX } from 'react';
import type { MemberState } from '../../../engine/contract/crash-point';
import { useWords } from '../../../engine/i18n/use-words';
import { heardText } from '../../../engine/story/receipts';
import { textWidth } from '../../../engine/text/text-width';
import { heardSigns } from '../../client/signs';
import { checkMark, crossMark, padlock } from '../../stage/pieces';
import { Icon, Label } from './marks';
import { type Chip, endOf, memberChips, signWidth } from './member-chips';
import type { ShownOutcome, Verdict } from './panel-content';
import type { TableLayout } from './table-layout';

const inks: Readonly<Record<Verdict['tone'], string>> = { good: 'var(--e2)', bad: 'var(--bad)', plain: 'var(--ink)' };

const looks: Readonly<Record<MemberState, Readonly<Record<'ground' | 'ink' | 'sign', string>>>> = {
  blocked: { ground: inks.bad, ink: 'var(--on)', sign: padlock },
  committed: { ground: inks.good, ink: 'var(--on)', sign: checkMark },
  aborted: { ground: 'var(--e3-soft)', ink: inks.plain, sign: crossMark },
  saved: { ground: 'var(--e1-soft)', ink: inks.plain, sign: 'M3 3h8l2 2v8H3zM6 10h4' },
  none: { ground: 'var(--hair)', ink: inks.plain, sign: 'M4 8h8' },
};

interface OutcomeCellsProps {
  readonly outcome: ShownOutcome;
  readonly layout: TableLayout;
  readonly room: number;
}

/** The three lower rows of a column. */
export function OutcomeCells({ outcome, layout, room }: OutcomeCellsProps): JSX.Element {
  const t = useWords();
  const { heard, members, during, after } = outcome;
  const { font, y } = layout;
  const isBeside = y.during === y.members;
  const alone = memberChips(members, room / font, t);
  // A count such as "5 blocked" can be the verdict itself.
  const isSaid = alone.some(({ text }) => text === during.text);
  const space = 0.55;
  const chips =
    isBeside && !isSaid ? memberChips(members, room / font - space - textWidth(during.text, 1, true), t) : alone;
  const verdict = ({ text, tone }: Verdict, x: number, middle: number): JSX.Element => (
    <Label x={x} y={middle} size={Math.min(font, room / textWidth(text, 1, true))} fill={inks[tone]}>
      {text}
    </Label>
  );
  return (
    <>
      <Icon d={heardSigns[heard]} x={0} y={y.heard} size={0.85 * font} />
      <Label x={1.25 * font} y={y.heard} size={font}>
        {t(heardText(heard))}
      </Label>
      {chips.map((chip) => (
        <MemberChip key={chip.left} chip={chip} layout={layout} />
      ))}
      {!isSaid && verdict(during, isBeside && chips.length > 0 ? (endOf(chips) + space) * font : 0, y.during)}
      {verdict(after, 0, y.after)}
    </>
  );
}

function MemberChip({ chip, layout }: { readonly chip: Chip; readonly layout: TableLayout }): JSX.Element {
  const { font, y, memberHeight: height } = layout;
  const { ground, ink, sign } = looks[chip.state];
  const middle = (chip.left + (chip.width - (chip.hasSign ? signWidth : 0)) / 2) * font;
  const signLeft = middle + textWidth(chip.text, font, true) / 2 + 0.12 * font;
  return (
    <>
      <rect
        x={chip.left * font}
        y={y.members - height / 2}
        width={chip.width * font}
        height={height}
        rx={0.38 * font}
        fill={ground}
      />
      <Label x={middle} y={y.members} size={font} fill={ink} textAnchor="middle">
        {chip.text}
      </Label>
      {chip.hasSign && <Icon d={sign} x={signLeft} y={y.members} size={0.85 * font} stroke={ink} />}
    </>
  );
}
