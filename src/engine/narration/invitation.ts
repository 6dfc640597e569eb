import type { ProtocolEntry } from '../contract/entry';
import type { Sentence } from '../kernel/sentence';
import { toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import type { Scene } from '../story/telling';
import { type KeyScene, restingScene } from './key-scenes';
import type { Invitation, NarrationOptions } from './narration';
import { isInvitation, isNote } from './notes';
import type { TabOpening } from './tab-opening';

/**
 * Asks for the kill above the key scenes that follow the opening of a tab. A script with more to show than one request
 * gets the headline back at its next act or note. Otherwise the run rests on the invitation.
 */
export function withInvitation(
  { opening, later }: TabOpening,
  trace: AnyTrace,
  entry: ProtocolEntry,
  { invitation, notes, scriptEnd }: NarrationOptions,
): readonly KeyScene[] {
  const [first] = later;
  // A cluster that fails by itself has something better to tell.
  if (first === undefined || invitation === null || later.some(({ claim }) => claim.namesCause))
    return [...opening, ...later];
  const during = duringRequest(invitation, entry);
  // If the script ends with the same invitation, the words must not change there.
  const noted = during === null ? later.find(({ step }) => step === notes.find(isInvitation)?.step) : undefined;
  const says = during ?? noted?.claim.says ?? plainSentence(trace, entry);
  const nextAct = toArray(trace.interventions).find(({ step }) => step > first.step);
  const end = (nextAct ?? later.find(({ claim }) => isNote(claim)))?.step ?? scriptEnd + 1;
  const inviting = later.map((key): KeyScene => {
    if (key === noted) return { ...key, invitesKill: true };
    if (key !== first && (key.step >= end || key.claim.because !== null)) return key;
    return { ...below(says, key), whole: below(says, restingScene(key)), isOutcome: true, invitesKill: true };
  });
  return [...opening, ...inviting];
}

const duringRequest = ({ victim }: Invitation, { crashPoints }: ProtocolEntry): Sentence | null =>
  victim === null || typeof crashPoints !== 'object'
    ? null
    : { id: 'story.invite.during', values: { name: victim, request: crashPoints.request } };

/** A proposer has its role only for a moment, and then the button Kill is disabled. */
function plainSentence({ head }: AnyTrace, { story }: ProtocolEntry): Sentence {
  const hasLeader = story.buttons?.role(head.world) === 'leader';
  return { id: hasLeader ? 'story.invite.leader' : 'story.invite.card', values: {} };
}

const below = <T extends Scene>(says: Sentence, scene: T): T => ({
  ...scene,
  claim: { ...scene.claim, says, because: scene.claim.says },
  writtenBy: 'withInvitation',
});
