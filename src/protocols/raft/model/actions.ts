import * as election from './election';
import { hearLeader, missLeader, takeEntries, takeSnapshot } from './following';
import * as leading from './leading';
import { renewPromise } from './lease';
import { checkNewcomers, noteCopied } from './member-changes';
import { askAgain, noteReadIndex, readForFollower } from './reads';
import { answerAtFollower, answerAtLeader } from './requests';
import { noteSaved } from './turn';

/** Everything that a server does, by the names in its machine. */
export const actions = {
  waitForLeader: election.waitForLeader,
  adoptTerm: election.adoptTerm,
  refuseOlder: election.refuseOlder,
  protectLeader: election.protectLeader,
  askFirst: election.askFirst,
  campaign: election.campaign,
  campaignAsAsked: election.campaignAsAsked,
  noteSilence: election.noteSilence,
  answerVote: election.answerVote,
  answerPreVote: election.answerPreVote,
  noteVote: election.noteVote,
  countOwnVote: election.countOwnVote,
  hearLeader,
  missLeader,
  takeEntries,
  takeSnapshot,
  lead: leading.lead,
  follow: leading.follow,
  nextHeartbeat: leading.nextHeartbeat,
  advance: leading.advance,
  noteAppended: leading.noteAppended,
  noteRefused: leading.noteRefused,
  keepLeading: leading.keepLeading,
  noteAlone: leading.noteAlone,
  readForFollower,
  noteReadIndex,
  askAgain,
  answerAtFollower,
  answerAtLeader,
  noteSaved,
  checkNewcomers,
  noteCopied,
  renewPromise,
};
