import type { Aftermath, MemberState } from '../../../engine/contract/crash-point';
import type { Translate } from '../../../engine/i18n/translator';
import { textWidth } from '../../../engine/text/text-width';

/** A small card for one process, or for all that are in one state. Lengths are in ems. */
export interface Chip {
  readonly state: MemberState;
  readonly text: string;
  readonly hasSign: boolean;
  readonly left: number;
  readonly width: number;
}

const mostNamed = 3;
const [gap, padding, leastWidth] = [0.22, 0.75, 2.7];
export const signWidth = 0.9;

/** Names up to three processes, and counts more. It takes the fullest form that fits `room`, or none. */
export function memberChips(members: Aftermath['members'], room: number, t: Translate): readonly Chip[] {
  const counts = [...new Set(members.map(({ state }) => state))].map((state) => ({
    state,
    count: members.filter((member) => member.state === state).length,
  }));
  const named = members.map(({ name, state }) => ({ state, text: name, hasSign: state !== 'none' }));
  const worded = counts.map(({ state, count }) => ({
    state,
    text: t(`crash-points.count.${state}`, { count }),
    hasSign: false,
  }));
  const short = counts.map(({ state, count }) => ({ state, text: `${count}`, hasSign: true }));
  const forms = members.length <= mostNamed ? [named, worded, short] : [worded, short];
  return forms.map(inRow).find((chips) => endOf(chips) <= room) ?? [];
}

export const endOf = (chips: readonly Chip[]): number => Math.max(0, ...chips.map(({ left, width }) => left + width));

function inRow(chips: readonly Omit<Chip, 'left' | 'width'>[]): readonly Chip[] {
  let next = 0;
  return chips.map((chip) => {
    const width = Math.max(leastWidth, textWidth(chip.text, 1, true) + padding + (chip.hasSign ? signWidth : 0));
    const left = next;
    next += width + gap;
    return { ...chip, left, width };
  });
}
