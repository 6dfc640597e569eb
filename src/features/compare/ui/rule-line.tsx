import type { JSX } from 'react';
import type { Cell } from '../../../engine/contract/story';
import { rulesText } from '../../../engine/findings/check-words';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { protocolNameIn } from '../../../engine/story/protocol-name';
import type { Pair } from '../../../state/page/compare/pair';
import { useRun } from '../../../state/player/use-player';
import { type KeyMark, keyMarks } from '../../../ui/caption/key-marks';
import { KeyList } from '../../../ui/caption/marks-key';
import { paintOf } from '../../../ui/stage/era-colour';

/** Narrow cards have no room to name their lower half. */
const diskMark: KeyMark = {
  id: 'key.halves',
  mark: <path d="M4 1h17v19h-17zM4 10h17M4 13h17M4 17h17" fill="none" stroke="var(--ink-2)" strokeWidth={1.5} />,
};

/** The line above two runs that differ only in a rule: that rule, and the key of the blocks as far as it has room. */
export function RuleLine({ runs: [first, second] }: Pick<Pair, 'runs'>): JSX.Element {
  const t = useWords();
  const name = useRun(first, (state) => protocolNameIn(state.entry, currentTrace(state), t).name);
  const rules = useRun(first, (state) => rulesText(state.entry, currentTrace(state).setup.rulesOff, t));
  const { story } = useRun(first, ({ entry }) => entry);
  const worlds = [useRun(second, worldAtPlayhead), useRun(first, worldAtPlayhead)];
  const cells = worlds.flatMap((world) => world.processes.flatMap((each) => story.place(each, world).cells));
  return (
    <div className="pair-rule" data-testid="pair-rule">
      <p title={rules}>
        <strong>{name}</strong> “{rules}”
      </p>
      <KeyList marks={[diskMark, ...blockIn(cells, true), ...blockIn(cells, false)]} />
    </div>
  );
}

/** A plain swatch looks like a card of the same colour, and a numbered one like news about that entry. So the text says what it is. */
function blockIn(cells: readonly Cell[], isCommitted: boolean): readonly KeyMark[] {
  const cell = cells.findLast(({ committed }) => committed === isCommitted);
  const key = cell && keyMarks(paintOf(cell))[Number(isCommitted)];
  return key ? [{ ...key, id: isCommitted ? 'key.filled' : 'key.hollow' }] : [];
}
