import type { ProtocolEntry } from '../contract/entry';
import type { Sentence } from '../kernel/sentence';
import { toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import { lastStep } from '../runs/timeline';
import type { Scene } from '../story/telling';
import { conclusionOf } from './conclusion';
import { isUsual } from './key-scenes';
import type { NarrationOptions, UntouchedTab } from './narration';
import { isInvitingNote, isNote } from './notes';

/** The scene that asks for the first act, if the run of a tab rests on this one at the end of `past`. */
export function invitationScene(
  scene: Scene,
  past: AnyTrace,
  entry: ProtocolEntry,
  { untouchedTab, notes, scriptEnd, language }: NarrationOptions,
): Scene | null {
  if (untouchedTab === null || lastStep(past) < scriptEnd) return null;
  if (isNote(scene.claim) ? !isInvitingNote(scene, notes) : !hasWorked(past, entry, language)) return null;
  const invitation = entry.story.buttons?.invitation?.(past.head.world) ?? { because: null };
  const says = invitation.request?.says ?? askForKill(untouchedTab, past, entry);
  const claim = { ...scene.claim, says, because: invitation.because };
  return { step: scene.step, at: scene.at, claim, writtenBy: 'invitationScene', invitation };
}

/** A cluster that fails by itself has something better to tell. */
function hasWorked(past: AnyTrace, entry: ProtocolEntry, language: NarrationOptions['language']): boolean {
  const claim = conclusionOf(past, entry, language);
  const isAnswered = toArray(past.head.world.requests).every(({ outcome }) => outcome !== null);
  return isAnswered && claim !== null && isUsual(claim) && !claim.namesCause;
}

function askForKill({ victim }: UntouchedTab, { head }: AnyTrace, { story, crashPoints }: ProtocolEntry): Sentence {
  if (victim !== null && typeof crashPoints === 'object')
    return { id: 'story.invite.during', values: { name: victim, request: crashPoints.request } };
  // A proposer has its role only for a moment, and then the button Kill is disabled.
  const hasLeader = story.buttons?.role(head.world) === 'leader';
  return { id: hasLeader ? 'story.invite.leader' : 'story.invite.card', values: {} };
}
