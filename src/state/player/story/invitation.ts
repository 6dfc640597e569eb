import type { Sentence } from '../../../engine/kernel/sentence';
import { toArray } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import { currentTrace } from '../../../engine/runs/selectors';
import { type KeyScene, restingScene } from '../../../engine/story/key-scenes';
import { isInvitation, isNote } from '../../../engine/story/notes';
import type { Scene } from '../../../engine/story/telling';
import { isChanged } from '../branches/branches';
import type { PlayerState } from '../contract';
import { starPoint } from './star-point';

/**
 * Asks for the kill above the key scenes that follow the first one of a tab. A script with more to show than one request
 * gets the headline back at its next act or note. Otherwise the run rests on the invitation.
 */
export function withInvitation(keys: readonly KeyScene[], state: PlayerState): readonly KeyScene[] {
  const [first] = keys;
  if (first === undefined || state.entry.story.buttons === undefined || isChanged(state)) return keys;
  // A cluster that fails by itself has something better to tell.
  if (keys.some(({ claim }) => claim.namesCause)) return keys;
  const star = starSentence(state);
  // If the script ends with the same invitation, the words must not change there.
  const noted = star === null ? keys.find(({ step }) => step === state.notes.find(isInvitation)?.step) : undefined;
  const says = star ?? noted?.claim.says ?? plainSentence(state);
  const nextAct = toArray(currentTrace(state).interventions).find(({ step }) => step > first.step);
  const end = (nextAct ?? keys.find(({ claim }) => isNote(claim)))?.step ?? state.scriptEnd + 1;
  return keys.map((key) => {
    if (key === noted) return { ...key, invitesKill: true };
    if (key !== first && (key.step >= end || key.claim.because !== null)) return key;
    return { ...below(says, key), whole: below(says, restingScene(key)), isOutcome: true, invitesKill: true };
  });
}

function starSentence(state: PlayerState): Sentence | null {
  const star = starPoint(state);
  if (star === null) return null;
  const { trace, table } = star.start;
  return { id: 'story.invite.during', values: { name: nameIn(trace, star.struck.victim), request: table.request } };
}

/** A proposer has its role only for a moment, and then the button Kill is disabled. */
function plainSentence(state: PlayerState): Sentence {
  const hasLeader = state.entry.story.buttons?.role(currentTrace(state).head.world) === 'leader';
  return { id: hasLeader ? 'story.invite.leader' : 'story.invite.card', values: {} };
}

const below = <T extends Scene>(says: Sentence, scene: T): T => ({
  ...scene,
  claim: { ...scene.claim, says, because: scene.claim.says },
});
