import type { ActKind } from '../../engine/contract/claim-kinds';
import { isHoldBack } from '../../engine/contract/crash-point';
import { faultOf } from '../../engine/contract/fault';
import type { Claim, Past } from '../../engine/contract/story';
import type { Act } from '../../engine/kernel/act';
import type { MessageId, ProcessId } from '../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../engine/kernel/protocol';
import { worldAt } from '../../engine/kernel/run';
import type { Sentence } from '../../engine/kernel/sentence';
import { timeBetween } from '../../engine/kernel/timing-changes';
import { last, toArray } from '../../engine/kernel/vector';
import { hasCutLink, isRunning, nameIn, positionOf, processOf, sidesOf, type World } from '../../engine/kernel/world';
import { rangeText } from '../../engine/text/range-text';
import { unusual } from './key-sentences';
import { linksAtOnce, namesOf } from './links-at-once';
import { about, claim, general, generalFact, news } from './story';
import { timingAtOnce } from './timing-claim';

const chapters: Readonly<Record<string, string>> = {
  ...{
    crash: 'dies',
    die: 'dies',
    start: 'starts',
    pause: 'pauses',
    partition: 'splits',
    cut: 'linkBreaks',
    heal: 'heals',
    wipe: 'wiped',
    forget: 'forgets',
  },
};
const explained = new Set([...Object.keys(chapters).filter((type) => type !== 'forget'), 'resume', 'byHand']);

/**
 * Says what the last act did. Empty if it mended a network without a cut, or only prepares a crash point. If only some processes vote,
 * a split tells how many of them are on each side.
 */
export function actClaims<P extends ProtocolTypes>(
  past: Past<P>,
  request: (request: P['request']) => string,
  voters: readonly ProcessId[] = past.setup.processes.map(({ id }) => id),
): readonly Claim<ActKind>[] {
  const done = last(past.interventions);
  if (done === undefined || isHoldBack(done.act)) return [];
  const { act } = done;
  if (act.type === 'heal' && cutsIn(worldAt(past, done.step - 1)) === cutsIn(past.head.world)) return [];
  if ('message' in act) return aboutMessages(past, act.message);
  if (act.type === 'die' && !isRunning(processOf(worldAt(past, done.step - 1), act.process)))
    return [alreadyDown(past, act.process)];
  const id = `story.act.${act.type}`;
  const values = { ...valuesOf(past, act, request), ...(act.type === 'partition' && parts(past, voters, act.heals)) };
  const chapter = chapters[act.type];
  const because: Sentence | null = explained.has(act.type)
    ? generalFact(`${id}.because`, values)
    : whyUnanswered(past, act);
  // Neighbours with the same title are one chapter, so a title has only the values that it shows.
  const shown: Facts = 'name' in values ? { name: values.name } : {};
  const title = chapter === undefined ? null : { id: `story.chapter.${chapter}`, values: shown };
  const says = general(id, 'factor' in act ? speedOf(past, act) : values);
  // A request is the act of a client.
  const actor = 'process' in act && act.type !== 'request' ? act.process : null;
  const own = claim<ActKind>(`act.${act.type}`, says, news, {
    actor,
    because,
    chapter: title,
    about: 'process' in act ? about(act.process) : [],
  });
  return [{ ...own, ...timingAtOnce(past) }];
}

/** Whether the user has stopped a process or cut a link. Other acts, such as a slow link, can only prepare a run. */
export const hasFaultAct = <P extends ProtocolTypes>({ interventions, setup }: Past<P>): boolean =>
  toArray(interventions).some(({ act }) => faultOf(act, setup.timing) === 'failure');

/** Nobody stops, so this begins no chapter, and a protocol must add nothing about a death. */
const alreadyDown = <P extends ProtocolTypes>(past: Past<P>, actor: ProcessId): Claim<ActKind> =>
  claim<ActKind>('act.alreadyDown', general('story.act.alreadyDown', { name: nameIn(past, actor) }), news, {
    actor,
    about: about(actor),
  });

/** Why a client waits for a process that does not run. */
function whyUnanswered<P extends ProtocolTypes>({ head: { world } }: Past<P>, act: Act<P>): Sentence | null {
  const status = act.type === 'request' ? processOf(world, act.process)?.status : 'up';
  return status === 'up'
    ? null
    : unusual(generalFact(`story.act.request.${status === 'paused' ? 'paused' : 'down'}`, {}));
}

function aboutMessages<P extends ProtocolTypes>(past: Past<P>, id: MessageId): readonly Claim<ActKind>[] {
  const meant = linksAtOnce(past);
  if (meant === null) return [];
  const { type, what, from, to, breaks = false } = meant;
  const values = { ...namesOf(past, meant), ...(what !== null && { what }) };
  const because = what === null ? null : generalFact('story.act.message', { ...values, breaks });
  const only = from.length + to.length === 2 ? [{ type: 'message', id } as const] : [];
  return [
    claim(`act.${type}`, general(`story.act.${type}`, values), news, {
      because,
      about: [...about(...from, ...to), ...only],
    }),
  ];
}

/** `kind` says whether a cut stops both directions. */
function linkValues<P extends ProtocolTypes>(past: Past<P>): Facts {
  const meant = linksAtOnce(past);
  const time: Facts =
    meant?.type === 'latency' ? { time: rangeText(timeBetween(past.head.world, meant.from, meant.to)) } : {};
  return { ...namesOf(past, meant), ...time, kind: meant?.what ?? null };
}

const cutsIn = <P extends ProtocolTypes>({ links }: World<P>): number => links.flat().filter(({ cut }) => cut).length;

function valuesOf<P extends ProtocolTypes>(
  past: Past<P>,
  act: Act<P>,
  request: (request: P['request']) => string,
): Facts {
  return {
    ...('process' in act && { name: nameIn(past, act.process) }),
    ...(act.type === 'start' && { isAgain: Number(processOf(past.head.world, act.process)?.incarnation) > 1 }),
    ...('from' in act && { from: nameIn(past, act.from), to: nameIn(past, act.to) }),
    ...((act.type === 'cut' || act.type === 'latency') && linkValues(past)),
    ...(act.type === 'forget' && { what: act.what, count: act.count ?? 1 }),
    ...(act.type === 'byHand' && { isOn: act.isOn }),
    ...('share' in act && { percent: Math.round(act.share * 100) }),
    ...(act.type === 'request' && { request: request(act.request) }),
    ...(act.type === 'die' && { kind: past.head.world.processes.some(isRunning) ? 'some' : 'last' }),
    ...(act.type === 'heal' && { kind: hasCutLink(past.head.world) ? 'partly' : 'whole' }),
  };
}

/** Several links are often slowed one by one. Then this names their common end, and counts them. */
function speedOf<P extends ProtocolTypes>(past: Past<P>, act: Extract<Act<P>, { readonly factor: number }>): Facts {
  const { factor } = act;
  const speed = { factor, kind: factor === 1 ? 'normal' : factor > 1 ? 'slow' : 'fast' };
  if (act.type !== 'slowLink') return { ...speed, name: nameIn(past, act.process) };
  const links = past.head.world.links[positionOf(past.head.world, act.from)] ?? [];
  const count = links.filter(({ slowness }) => slowness === factor).length;
  return {
    ...speed,
    name: nameIn(past, act.from),
    to: nameIn(past, act.to),
    links: count,
    isAll: count === links.length,
  };
}

/** How many processes can still reach each other, or which one is alone. Earlier cuts count too. */
function parts<P extends ProtocolTypes>(
  { head: { world } }: Past<P>,
  voters: readonly ProcessId[],
  heals = false,
): Facts {
  const sides = sidesOf(world);
  // In the order of the row of cards.
  const groups = [...new Set(sides)]
    .sort((a, b) => a - b)
    .map((side) => world.processes.filter((_, i) => sides[i] === side));
  const [[alone, ...more] = [], others = []] = groups.toSorted((a, b) => a.length - b.length);
  const votes = groups.map((group) => group.filter(({ id }) => voters.includes(id)).length);
  const [first, second] = votes.includes(0) ? groups.map(({ length }) => length) : votes;
  const sizes = { groups: groups.length, first: first ?? 0, second: second ?? 0 };
  if (groups.length !== 2) return { kind: 'many', ...sizes };
  return alone !== undefined && more.length === 0 && others.length > 1
    ? { kind: 'one', ...sizes, alone: nameIn(world, alone.id) }
    : { kind: sizes.first + sizes.second < sides.length ? 'voters' : heals ? 'regrouped' : 'two', ...sizes };
}
