import type { JSX } from 'react';
import { useWords } from '../../i18n/use-words';
import { rulesText } from '../../player/check-words';
import type { Pair } from '../../player/pair';
import { currentTrace, worldAtPlayhead } from '../../player/selectors';
import { useRun } from '../../player/use-player';
import { type KeyMark, keyMarks } from '../story/talk/key-marks';
import { lateExtra } from '../story/talk/late-extra';
import { protocolNameIn } from '../story/talk/protocol-name';

const KeyList = lateExtra((parts) => parts.KeyList);

/** Narrow cards have no room to name their lower half. */
const diskMark: KeyMark = {
  id: 'story.key.disk',
  mark: <path d="M4 1h17v19h-17zM4 10h17M4 13h17M4 17h17" fill="none" stroke="var(--ink-2)" strokeWidth={1.5} />,
};

/** The line above two runs that differ only in a rule: that rule, and the key of the blocks as far as it has room. */
export function RuleLine({ runs: [first] }: Pick<Pair, 'runs'>): JSX.Element {
  const t = useWords();
  const name = useRun(first, (state) => protocolNameIn(state.entry, currentTrace(state), t).name);
  const rules = useRun(first, (state) => rulesText(state.entry, currentTrace(state).setup.rulesOff, t));
  const { story } = useRun(first, ({ entry }) => entry);
  const world = useRun(first, worldAtPlayhead);
  const cells = world.processes.flatMap((each) => story.place(each, world).cells);
  const [open, done] = [false, true].map((is) => cells.findLast(({ committed }) => committed === is) ?? cells[0]);
  const blocks = open ? keyMarks(open.era, done?.era) : [];
  return (
    <div className="pair-rule" data-testid="pair-rule">
      <p title={rules}>
        <strong>{name}</strong> “{rules}”
      </p>
      <KeyList marks={[...blocks.slice(1), diskMark, ...blocks.slice(0, 1)]} />
    </div>
  );
}
