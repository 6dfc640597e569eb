import { useWords } from '../../i18n/use-words';
import { stepIndex } from '../../kernel/ids';
import { startOfStory } from '../../player/beginning';
import { lastInquiry } from '../../player/checking';
import { endLockStep } from '../../player/lock-step';
import { runOfScenario, type Workshop } from '../../player/second-run';
import { currentTrace } from '../../player/selectors';
import { origin } from '../../player/show-alone';
import { instantOf } from '../../player/timeline';
import { usePlayerStore } from '../../player/use-player';
import { putBeside } from '../lock-step/put-beside';
import { isStartByHand } from '../open-and-play';
import { type FoundRun, scenarioOf, withRulesOn } from './found-run';
import { dangerText, rulesTitle } from './words';

type Play = (found: FoundRun, title: string, company?: 'alone') => void;

/** Plays a run of the checker. If rules are off, the same acts with the rules on are next to it. The Back button restores the user's run. */
export function usePlay(workshop: Workshop): Play {
  const t = useWords();
  const player = usePlayerStore();
  return (found, title, company) => {
    const count = found.run.setup.rulesOff.length;
    const source = scenarioOf(found, title, dangerText(found, t));
    endLockStep();
    player.getState().setWorkbench(false);
    player.getState().open(source);
    const { scenario, dialog, openDialog, seek } = player.getState();
    origin.setState({ scenario, dialog });
    lastInquiry.setState((last) => last && { ...last, scenarios: [...last.scenarios, scenario] });
    // Only now, or the history of the browser would forget the dialog that opened the run.
    openDialog(null);
    // Playing would rush past the answer.
    if (found.answer !== undefined)
      return player.getState().stopAt(instantOf(currentTrace(player.getState()), stepIndex(found.run.steps - 1)));
    seek(startOfStory(player.getState()));
    if (count > 0 && company !== 'alone') {
      const twin = withRulesOn(found, source, {
        title: rulesTitle(found, 'with', t),
        summary: rulesTitle(found, 'saves', t),
      });
      const made = runOfScenario(twin, workshop, player.getState());
      if (made.ok) putBeside(player, made.run, workshop);
    }
    if (!isStartByHand()) player.getState().play();
  };
}
