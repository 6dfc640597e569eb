import type { UsualRequest } from '../../../engine/contract/buttons';
import type { Story } from '../../../engine/contract/story';
import type { Act } from '../../../engine/kernel/act';
import type { ProcessId } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import type { Facts, ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Sentence } from '../../../engine/kernel/sentence';
import { timingResets } from '../../../engine/kernel/timing-changes';
import { isRunning, nameIn, processOf, sidesOf } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { repairs } from '../../../engine/runs/repairs';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import type { Player, PlayerState, ReachedPoint } from '../contract';
import { shownInvitation } from '../story/played-run';
import { starPoint } from '../story/star-point';
import { chosenServer } from './targets';

export type ButtonId = 'kill' | 'write' | 'split' | 'restore' | 'read';
type AnyAct = Act<ProtocolTypes>;

/** One of the buttons below the cards. */
export interface ActButton {
  readonly id: ButtonId;
  readonly name: Sentence;
  /** The process that its request goes to, even if that does not run. */
  readonly target?: ProcessId | undefined;
  readonly effect:
    | { readonly type: 'acts'; readonly acts: readonly AnyAct[] }
    | { readonly type: 'command'; readonly command: string }
    | { readonly type: 'point'; readonly reached: ReachedPoint }
    | { readonly type: 'disabled'; readonly reason: Sentence };
}

const none: readonly ActButton[] = [];

/** The buttons at the moment at which an act would happen. The same world gives the same list, so a component can select it. */
export const buttonsOf = oncePer((state: PlayerState): readonly ActButton[] => {
  const { story } = state.entry;
  const world = worldAtPlayhead(state.life ?? state);
  const plain = buttonsIn(story)(world)(chosenServer(state, world));
  const star = plain === none ? null : starPoint(state);
  const buttons = star === null ? plain : withStar(star)(plain);
  const request = shownInvitation(state)?.request;
  return request === undefined ? buttons : withInvited(request)(buttons);
});

/** Carries out the acts or the request of a button, as one step for Undo. Returns whether the run has changed. */
export function pressButton(state: Player, id: ButtonId): boolean {
  const effect = buttonsOf(state).find((button) => button.id === id)?.effect;
  if (effect?.type === 'point') return state.showPoint(effect.reached);
  if (effect?.type !== 'acts' && effect?.type !== 'command') return false;
  // The verbs of a selected process would hold the clock.
  if (!state.isWorkbench) state.select(null);
  return effect.type === 'acts' ? state.act(effect.acts) : state.command(effect.command);
}

const buttonsIn = oncePer((story: Story<ProtocolTypes>) =>
  oncePer((world: AnyWorld) => {
    const lists = new Map<ProcessId | null, readonly ActButton[]>();
    return (server: ProcessId | null): readonly ActButton[] => {
      const list = lists.get(server) ?? listButtons(story, world, server);
      lists.set(server, list);
      return list;
    };
  }),
);

function listButtons(story: Story<ProtocolTypes>, world: AnyWorld, server: ProcessId | null): readonly ActButton[] {
  const { buttons } = story;
  if (buttons === undefined) return none;
  const named = buttons.leader(world);
  const leader = named !== null && isRunning(processOf(world, named)) ? named : null;
  const role = buttons.role(world);
  const name = buttons.killsByName && named !== null ? nameIn(world, named) : null;
  const noLeader = name === null ? disabled('noLeader', { role }) : disabled('noneToKill', { name });
  const kill = leader === null ? noLeader : acting([{ type: 'crash', process: leader }]);
  const stopped: UsualRequest | null =
    server === null || processOf(world, server)?.status === 'up'
      ? null
      : { type: 'impossible', reason: say('serverStopped', { name: nameIn(world, server) }), target: server };
  return [
    { id: 'kill', name: name === null ? say('kill', { role }) : say('killNamed', { name }), effect: kill },
    requestButton('write', buttons.requestName, stopped ?? buttons.request(world, server)),
    { id: 'split', name: say('split'), effect: split(world, buttons.minority(world, leader)) },
    { id: 'restore', name: say('restore'), effect: restore(world, story) },
    ...(buttons.read ? [requestButton('read', say('read'), stopped ?? buttons.read(world, server))] : []),
  ];
}

const withStar = oncePer((reached: ReachedPoint) => {
  const { trace, table } = reached.start;
  const name = say('killDuring', { name: nameIn(trace, reached.struck.victim), request: table.request });
  const kill: ActButton = { id: 'kill', name, effect: { type: 'point', reached } };
  return oncePer((plain: readonly ActButton[]) => plain.map((button) => (button.id === 'kill' ? kill : button)));
});

const withInvited = oncePer(({ command }: { readonly command: string }) =>
  oncePer((buttons: readonly ActButton[]) =>
    buttons.map(
      (button): ActButton => (button.id === 'write' ? { ...button, effect: { type: 'command', command } } : button),
    ),
  ),
);

function requestButton(id: ButtonId, name: Sentence, usual: UsualRequest): ActButton {
  if (usual.type === 'decided') return { id, name, effect: disabled('decided') };
  const { target } = usual;
  return usual.type === 'possible'
    ? { id, name, target, effect: { type: 'command', command: usual.command } }
    : { id, name, target, effect: { type: 'disabled', reason: usual.reason } };
}

/** Where Write and Read would send the next request. */
export const nextServer = (state: PlayerState): ProcessId | null =>
  buttonsOf(state).find(({ id }) => id === 'write')?.target ?? null;

function split(world: AnyWorld, minority: readonly ProcessId[]): ActButton['effect'] {
  if (new Set(sidesOf(world)).size > 1) return disabled('isSplit');
  const ids = world.processes.map(({ id }) => id);
  const groups = [ids.filter((id) => minority.includes(id)), ids.filter((id) => !minority.includes(id))];
  return groups.some((group) => group.length === 0) ? disabled('alone') : acting([{ type: 'partition', groups }]);
}

function restore(world: AnyWorld, story: Story<ProtocolTypes>): ActButton['effect'] {
  const acts = [...timingResets(world), ...repairs(world, story)];
  return acts.length === 0 ? disabled('nothingBroken') : acting(acts);
}

const say = (id: string, values: Facts = {}): Sentence => ({ id: `story.button.${id}`, values });
const acting = (acts: readonly AnyAct[]): ActButton['effect'] => ({ type: 'acts', acts });
const disabled = (id: string, values?: Facts): ActButton['effect'] => ({ type: 'disabled', reason: say(id, values) });
