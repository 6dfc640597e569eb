import type { JSX } from 'react';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import { type Columns, type LaneMembers, lanePitch } from '../../../engine/messages/diagram/lanes';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { currentTrace } from '../../../engine/runs/selectors';
import { textWidth } from '../../../engine/text/text-width';
import { usePlayer } from '../../../state/player/use-player';
import { Button, Check } from '../../controls';
import { useStoryMeasures } from '../../layout/use-story';
import { keepFocus } from '../fill-button';
import { nameWidth } from './columns';
import { changeLaneChoice, laneChoiceOf, useLaneChoice } from './lane-choice';
import { ems } from './use-glide';

/** What the user can switch, besides all messages. */
export interface Offer {
  readonly canShareLane: boolean;
  readonly hiddenLanes: readonly LaneMembers[];
}

/** The height of their own line. A finger needs more than a mouse. */
export const choicesHeights = { mouse: 19, finger: 40 } as const;
export const useChoicesHeight = (): number => choicesHeights[useStoryMeasures().isHandheld ? 'finger' : 'mouse'];

/** For the box or the plus of a control, and the gap after it. */
const aroundLabel = 26;

export const choicesWidth = ({ canShareLane, hiddenLanes }: Offer, t: Translate): number =>
  [
    t('messages.all'),
    ...(canShareLane ? [t('messages.eachServer')] : []),
    ...hiddenLanes.map(({ name }) => name),
  ].reduce((sum, label) => sum + textWidth(label, sizes.fontSize) + aroundLabel, 0);

/** The switches, and a button for each hidden lane. They stand among the names at `left`, or else in a line above them. */
export function Choices({ canShareLane, hiddenLanes, left }: Offer & { readonly left: number | null }): JSX.Element {
  const t = useWords();
  const setup = usePlayer((state) => currentTrace(state).setup);
  const choicesHeight = useChoicesHeight();
  const { hidden, showsAll, showsEachServer } = useLaneChoice(setup);
  return (
    <div
      className="messages-choices"
      style={
        left === null
          ? { height: ems(choicesHeight) }
          : { position: 'absolute', left: ems(left), height: ems(sizes.namesHeight) }
      }
    >
      <Check
        checked={showsAll}
        data-testid="all-messages"
        onChange={() => changeLaneChoice(setup, { showsAll: !showsAll })}
      >
        {t('messages.all')}
      </Check>
      {canShareLane && (
        <Check
          checked={showsEachServer}
          onChange={() => changeLaneChoice(setup, { showsEachServer: !showsEachServer })}
        >
          {t('messages.eachServer')}
        </Check>
      )}
      {hiddenLanes.map(({ name, processes }) => (
        <Button
          key={processes[0]}
          kind="quiet"
          aria-label={t('messages.show', { name })}
          title={t('messages.show', { name })}
          onMouseDown={keepFocus}
          onClick={() => changeLaneChoice(setup, { hidden: hidden.filter((id) => !processes.includes(id)) })}
        >
          {`+ ${name}`}
        </Button>
      ))}
    </div>
  );
}

/** Each name hides its lane, unless it is the last. */
export function HideButtons({ columns }: { readonly columns: Columns }): JSX.Element {
  const t = useWords();
  const setup = usePlayer((state) => currentTrace(state).setup);
  const pitch = lanePitch(columns);
  return (
    <>
      {columns.lanes.map(({ name, processes, x }) => (
        <button
          key={processes[0]}
          type="button"
          style={{ left: ems(x), width: ems(Math.min(pitch, nameWidth(name))) }}
          disabled={columns.lanes.length === 1}
          aria-label={t('messages.hide', { name })}
          title={t('messages.hide', { name })}
          onMouseDown={keepFocus}
          onClick={() => changeLaneChoice(setup, { hidden: [...laneChoiceOf(setup).hidden, ...processes] })}
        />
      ))}
    </>
  );
}
