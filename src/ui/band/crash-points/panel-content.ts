import {
  type Aftermath,
  type CrashOutcome,
  type CrashPoint,
  type CrashRole,
  type CrashTable,
  needsNextRequest,
} from '../../../engine/contract/crash-point';
import type { Heard } from '../../../engine/contract/receipt';
import type { Translate } from '../../../engine/i18n/translator';
import { fateText, heardText, tagOf } from '../../../engine/story/receipts';
import type { CrashRow, CrashSheet } from '../../../state/player/acts/crash-sheet';

/** The panel in words. It has no outcome that the user should still guess, so no drawing can give one away. */
export interface PanelContent {
  readonly title: string;
  /** The choices of who dies. Null if only the leader can. */
  readonly roles: Readonly<Record<CrashRole, RoleName>> | null;
  /** What is unusual about these points. It can be empty. */
  readonly note: string;
  readonly labels: Readonly<Record<'request' | 'moment' | 'heard' | 'during' | 'after', string>>;
  readonly points: readonly ShownPoint[];
}

interface RoleName {
  readonly name: string;
  /** For a panel that has no room for its title. */
  readonly alone: string;
}

export interface ShownPoint {
  readonly id: string;
  readonly name: string;
  readonly phase: string;
  /** Whether its phase has the colour of a decided request. */
  readonly isDecided: boolean;
  readonly isCut: boolean;
  readonly isPlayed: boolean;
  readonly canRetry: boolean;
  readonly status: 'unreachable' | 'pending' | 'watching' | 'guess' | 'computing' | 'shown';
  /** Null unless its status is `shown`. */
  readonly outcome: ShownOutcome | null;
}

export interface ShownOutcome {
  readonly heard: Heard;
  readonly members: Aftermath['members'];
  readonly during: Verdict;
  readonly after: Verdict;
  /** For a row that has room for only one. */
  readonly summary: Verdict;
}

export interface Verdict {
  readonly text: string;
  readonly tone: 'good' | 'bad' | 'plain';
}

export function panelContent(sheet: CrashSheet, showsAll: boolean, t: Translate): PanelContent {
  const { table, role, victim, rows } = sheet;
  const faults = new Set(rows.map(({ point }) => point.fault));
  const say = (name: string): string => t(`crash-points.${name}`, { victim: victim ?? '' });
  const sayOfFault = (name: string): string => say(victim === null || faults.has('cut') ? `${name}.any` : name);
  const roleName = (name: string): RoleName => ({ name: say(`who.${name}`), alone: say(`who.${name}.dies`) });
  const notes = [
    sheet.isReplay && 'replay',
    faults.has('die') && (table.request === 'write' && role === 'leader' ? 'outage' : 'power'),
    faults.has('cut') && 'cut',
  ].filter(Boolean);
  const isReachable = rows.some((row) => row.isReachable);
  // If no process is left to take a request, the outcome is that of a restart.
  const isNextRequest = needsNextRequest(table, role) && !rows.some(({ outcome }) => outcome?.sequel === 'restart');
  return {
    title: say(victim === null ? 'title.any' : 'title'),
    roles: table.followers ? { leader: roleName(sheet.leaderRole), follower: roleName(table.followers.role) } : null,
    note: (isReachable ? notes : ['unreachable']).map((name) => say(`note.${name}`)).join(' '),
    labels: {
      request: say(`request.${table.request}`),
      moment: sayOfFault('moment'),
      heard: say('heard'),
      during: sayOfFault('during'),
      after: isNextRequest ? say('after.next') : sayOfFault('after'),
    },
    points: rows.map((row) => shownPoint(row, table, showsAll, t)),
  };
}

/** All that a point shows, for a screen reader. */
export function describePoint(point: ShownPoint, { labels }: PanelContent, t: Translate): string {
  const { name, outcome, status } = point;
  if (outcome === null) return `${name}: ${t(`crash-points.${status}`)}`;
  const members = outcome.members.map((each) => `${each.name} ${t(`crash-points.member.${each.state}`)}`);
  return [
    name,
    `${labels.heard}: ${t(heardText(outcome.heard))}`,
    `${labels.during}: ${[outcome.during.text, ...members].join(', ')}`,
    `${labels.after}: ${outcome.after.text}`,
  ].join('. ');
}

function shownPoint(row: CrashRow, table: CrashTable, showsAll: boolean, t: Translate): ShownPoint {
  const { point, outcome, isPlayed } = row;
  const status = statusOf(row, showsAll);
  const varies = point.varies === true;
  return {
    id: point.id,
    name: t(point.name),
    phase: t(point.phase.name),
    isDecided: showsAll && point.phase.isDecided,
    isCut: point.fault === 'cut',
    isPlayed,
    canRetry: varies && status === 'shown',
    status,
    outcome: outcome !== null && status === 'shown' ? shownOutcome(outcome, table, point, t) : null,
  };
}

function statusOf(row: CrashRow, showsAll: boolean): ShownPoint['status'] {
  if (!row.isReachable) return 'unreachable';
  if (row.isPending) return 'pending';
  if (showsAll || row.isWatched) return row.outcome === null ? 'computing' : 'shown';
  return row.isPlayed ? 'watching' : 'guess';
}

function shownOutcome(
  { during, after }: CrashOutcome,
  table: CrashTable,
  { varies, restartFlaw }: CrashPoint,
  t: Translate,
): ShownOutcome {
  const within = (name: string, { text, tone }: Verdict): Verdict => ({
    text: t(`crash-points.${name}`, { deed: text }),
    tone,
  });
  const verdictAt = (aftermath: Aftermath): Verdict => {
    const verdict = verdictOf(aftermath, table, t);
    return varies && aftermath.fate !== null ? within('thisTime', verdict) : verdict;
  };
  const [first, last] = [verdictAt(during), verdictAt(after)];
  const showsLater = during.fate === null ? after.fate !== null : first.tone !== 'bad' && last.tone === 'bad';
  const flaw = during.fate?.type === 'tookEffect' && after.fate?.type === 'inconsistent' ? restartFlaw : undefined;
  return {
    heard: during.heard,
    members: during.members,
    during: first,
    after: flaw ? { ...last, text: t(flaw) } : last,
    summary: showsLater && !flaw ? within('later', last) : first,
  };
}

function verdictOf({ heard, fate }: Aftermath, { request }: CrashTable, t: Translate): Verdict {
  if (fate === null) return { text: t('crash-points.undecided'), tone: 'plain' };
  const tone = tagOf({ heard, fate })?.isRed ? 'bad' : fate.type === 'tookEffect' ? 'good' : 'plain';
  const isDecision = request === 'transfer' && (fate.type === 'tookEffect' || fate.type === 'dropped');
  if (!isDecision) return { text: t(fateText(fate)), tone };
  return { text: t(`crash-points.member.${fate.type === 'dropped' ? 'aborted' : 'committed'}`), tone };
}
