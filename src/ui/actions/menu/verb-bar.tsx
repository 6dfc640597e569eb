import { type CSSProperties, type JSX, useEffect, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { isRunning, nameIn, type Process } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace } from '../../../engine/runs/selectors';
import { presenting } from '../../../state/page/talk/presenting';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { returnsFocus } from '../../controls/return-focus';
import { late } from '../../late/late';
import { useLayout } from '../../layout/use-layout';
import { useStoryMeasures } from '../../layout/use-story';
import { hasActedOnChosen } from '../../stage/use-card-button';
import { verbsFor } from './acts';
import { useDeeds } from './use-deeds';
import { useStillTime } from './use-still-time';
import { useVariables } from './use-variables';
import './menu.css';

const ProcessMenu = late(async () => (await import('./process-menu')).ProcessMenu);
/** The verbs work without it, so a failed download shows no error. */
const VariableList = late(
  async () => (await import('./variable-list')).VariableList,
  () => null,
);
const VerbQuestions = late(async () => (await import('./verb-questions')).VerbQuestions);

interface VerbBarProps {
  readonly process: Process<ProtocolTypes>;
  readonly world: AnyWorld;
  /** Its place. */
  readonly style: CSSProperties;
  /** Whether it stands above what it points at. */
  readonly isAbove: boolean;
}

/** What the reader can do to the chosen process, while time stands still. After an act, it offers to undo it for a moment. */
export function VerbBar({ process, world, style, isAbove }: VerbBarProps): JSX.Element {
  const words = useWords();
  const player = usePlayerStore();
  const entry = usePlayer((state) => state.entry);
  const measures = useStoryMeasures();
  const hasActed = usePlayer(hasActedOnChosen);
  const setActedOn = usePlayer((state) => state.setActedOn);
  const selection = usePlayer((state) => state.selection);
  const leave = (): void => {
    setActedOn(null);
    // Next to the stage of the Workbench, the inspector also shows the chosen process.
    const { isWorkbench, select } = player.getState();
    if (!isWorkbench || measures.kind !== 'compact') select(null);
  };
  const { offer, isOutdated, perform } = useDeeds(leave);
  /** The button that has opened the menu. */
  const [anchor, setAnchor] = useState<Element | null>(null);
  const [formAnchor, setFormAnchor] = useState<Element | null>(null);
  const verbs = verbsFor(process, world, entry, usePlayer(currentTrace));
  const variables = useVariables(process, world);
  // Only Play has room for them outside the menu.
  const hasRoom = useLayout().boxes.shortcuts.height > 0 && measures.kind !== 'projector';
  const asking = verbs.find(({ form }) => form);
  const name = nameIn(world, process.id);
  const undo = hasActed ? offer : null;
  // A later act ends the offer early. The verbs must not return then, because they would stop its run.
  const isDone = hasActed && isOutdated;
  useStillTime(undo === null && !isDone);
  useEffect(() => {
    if (isDone) leave();
  });
  const isPlaying = usePlayer((state) => state.isPlaying);
  // The speaker goes on without a verb. On a projector, the bar would cover the messages.
  useEffect(() => {
    if (isPlaying && presenting.get().isOn && undo === null && player.getState().isPlaying) leave();
  });
  useEffect(() => {
    const leaveElsewhere = ({ target }: Event) =>
      undo ?? (target as Element).closest('.card, .verbs, button, a') ?? leave();
    document.addEventListener('click', leaveElsewhere);
    return () => document.removeEventListener('click', leaveElsewhere);
  });
  const act = (...deed: Parameters<typeof perform>): boolean => {
    // After a wrong request, the menu stays, so that the user can mend it.
    if (!perform(...deed)) return false;
    setAnchor(null);
    setFormAnchor(null);
    setActedOn(selection);
    return true;
  };
  return (
    <div className="verbs" style={style} data-above={isAbove} data-testid="verbs">
      {undo ?? (
        <>
          {variables && hasRoom && (anchor ?? formAnchor) === null && (
            <VariableList variables={variables} isOnDisk={!isRunning(process)} />
          )}
          {verbs.map(({ id, deed, says, did, form }) => (
            <button
              key={id}
              ref={returnsFocus}
              type="button"
              className="verbs-verb"
              onClick={({ currentTarget }) =>
                form ? setFormAnchor(currentTarget) : act(deed, did ? words(did) : words(`story.did.${id}`, { name }))
              }
              data-verb={id}
            >
              {says ? words(says) : words(`story.verb.${id}`)}
            </button>
          ))}
          <button
            ref={returnsFocus}
            type="button"
            className="verbs-verb"
            aria-haspopup="dialog"
            aria-expanded={anchor !== null}
            onClick={({ currentTarget }) => setAnchor(anchor === null ? currentTarget : null)}
            data-verb="more"
          >
            {words('story.verb.more')}
          </button>
        </>
      )}
      {formAnchor !== null && asking?.form && asking.says && (
        <VerbQuestions
          verb={words(asking.says)}
          form={asking.form}
          anchor={formAnchor}
          perform={(command) => act(command, asking.did && words(asking.did))}
          close={() => setFormAnchor(null)}
        />
      )}
      {anchor !== null && (
        <ProcessMenu {...{ process, world, variables, anchor }} perform={act} close={() => setAnchor(null)} />
      )}
    </div>
  );
}
