import type { LanguageTag } from '../../engine/i18n/languages';
import { assert, unreachable } from '../../engine/kernel/assert';
import type { ProtocolEntry } from '../../engine/kernel/entry';
import type { ViewName } from '../../engine/story/view-facts';
import type { PlayerState } from '../../state/player/contract';
import type { PrintedView } from '../layout/printed-view';
import { loadAlgorithm } from '../views/algorithm/algorithms';

/**
 * Loads all that it takes to print a view. The protocol must offer that view.
 * The picture of a single moment gets the player `onScreen`, so that Algorithm prints the step that it shows there.
 */
export async function loadPrintedView(
  name: ViewName,
  entry: ProtocolEntry,
  language: LanguageTag,
  onScreen?: () => PlayerState,
): Promise<PrintedView> {
  switch (name) {
    case 'states':
      return (await import('../views/states/printed-states')).PrintedStates;
    case 'algorithm': {
      const { PrintedAlgorithm } = await import('../views/algorithm/printed-algorithm');
      const algorithm = await loadAlgorithm(entry.protocol.id, language);
      // The heartbeats of a living cluster are no steps of the printed run.
      const step =
        onScreen &&
        (await import('../views/algorithm/steps')).shownStep({ ...onScreen(), life: null }, algorithm, null);
      return (props) => <PrintedAlgorithm {...props} step={step} algorithm={algorithm} />;
    }
    case 'logs':
      return (await import('../views/logs/printed-logs')).PrintedLogs;
    case 'znodes': {
      const { PrintedZnodes } = await import('../views/znodes/printed-znodes');
      const znodes = await entry.znodes?.();
      assert(znodes !== undefined, 'the protocol has znodes');
      return (props) => <PrintedZnodes {...props} znodes={znodes} />;
    }
    case 'time':
      return (await import('../views/time/printed-time')).PrintedPast;
    case 'messages': {
      const { PrintedMessages } = await import('../views/messages/printed-messages');
      const annotator = await entry.annotator?.();
      return (props) => <PrintedMessages {...props} annotator={annotator} />;
    }
    default:
      return unreachable(name);
  }
}
