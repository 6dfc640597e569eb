import type { JSX } from 'react';
import { useWords } from '../../i18n/use-words';
import { rulesText } from '../../player/check-words';
import type { Pair } from '../../player/pair';
import { currentTrace, worldAtPlayhead } from '../../player/selectors';
import { useRun } from '../../player/use-player';
import { keyMarks } from '../story/talk/key-marks';
import { lateExtra } from '../story/talk/late-extra';
import { protocolNameIn } from '../story/talk/protocol-name';

const KeyList = lateExtra((parts) => parts.KeyList);

/** The line above two runs that differ only in a rule: that rule, and the key of the blocks as far as it has room. */
export function RuleLine({ runs: [first] }: Pick<Pair, 'runs'>): JSX.Element {
  const t = useWords();
  const name = useRun(first, (state) => protocolNameIn(state.entry, currentTrace(state), t).name);
  const rules = useRun(first, (state) => rulesText(state.entry, currentTrace(state).setup.rulesOff, t));
  const { story } = useRun(first, ({ entry }) => entry);
  const world = useRun(first, worldAtPlayhead);
  const cells = world.processes.flatMap((each) => story.place(each, world).cells);
  const [open, done] = [false, true].map((is) => cells.findLast(({ committed }) => committed === is) ?? cells[0]);
  return (
    <div className="pair-rule" data-testid="pair-rule">
      <p title={rules}>
        <strong>{name}</strong> “{rules}”
      </p>
      {open && <KeyList marks={keyMarks(open.era, done?.era).toReversed()} />}
    </div>
  );
}
