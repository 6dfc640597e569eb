import type { JSX } from 'react';
import type { Translate } from '../../../../../engine/i18n/translator';
import { useWords } from '../../../../../engine/i18n/use-words';
import { nameIn } from '../../../../../engine/kernel/world';
import { canvases, type Sheet, type SheetProps } from '../../../../../ui/panels/sheet';
import { eraInk } from '../../../../../ui/stage/era-colour';
import { colours, eraLooks } from '../../../../../ui/views/inside/colours';
import { Arrow, Chip, Label, Lines, SheetFrame } from '../../../../../ui/views/inside/parts';
import { type Queue, Queues } from '../../../../../ui/views/inside/queues';
import type { ZooKeeper } from '../../../model/state';
import { AckSlots, acksText } from './ack-slots';
import { CallerBox, callerLines, clientQueues } from './caller-box';
import { type Caller, type Clients, directClients, type Wire } from './clients';
import { narrowPlan } from './narrow-plan';
import type { Plan, WirePlan } from './plan';
import type { Stay } from './processors';
import { type Requests, requestsAt, type ShownServer } from './requests';
import { ServerChains, staysOf, titleOf } from './server-chains';
import { widePlan } from './wide-plan';

export const requestsSheet: Sheet<ZooKeeper> = {
  id: 'requests',
  labelId: 'zookeeper.sheet.requests',
  Drawing: (props) => <RequestsDrawing {...props} clients={directClients(props)} />,
};

export function RequestsDrawing(props: SheetProps<ZooKeeper> & { readonly clients: Clients }): JSX.Element {
  const t = useWords();
  const { world, isNarrow, height } = props;
  const plan = isNarrow ? narrowPlan : widePlan;
  const requests = requestsAt(props, props.clients);
  const { main, learners, acks, caller } = requests;
  const [learner] = learners;
  const second = height >= canvases[isNarrow ? 'narrow' : 'wide'].height + plan.second.offset ? learners[1] : undefined;
  const pair = [main, learner].flatMap((server) => server ?? []);
  const hidden = world.processes.length - pair.length - (second ? 1 : 0);
  const leftOut = hidden > 0 ? t('inside-requests.leftOut', { count: hidden }) : '';
  const lines = callerLines(caller, caller?.server == null ? '' : nameIn(world, caller.server), isNarrow, t);
  const reasonOf = ({ reason }: Stay): string =>
    t(`inside-requests.reason.${reason === 'acks' && acks?.need ? 'majority' : reason}`);
  const description = [...lines, ...phrasesOf(requests, reasonOf, t), leftOut].filter(Boolean).join('; ');
  return (
    <SheetFrame
      canvas={props}
      heading={t(`inside-requests.heading.${requests.heading}`)}
      source={t('inside-requests.source')}
      description={description}
    >
      <CallerBox caller={caller} lines={lines} plan={plan} isNarrow={isNarrow} />
      <ServerChains server={main} slot="leader" plan={plan} />
      {learner && <ServerChains server={learner} slot="follower" plan={plan} />}
      {main && acks && <AckSlots acks={acks} epoch={main.epoch} plan={plan} />}
      <Traffic servers={pair} caller={caller} plan={plan} reasonOf={reasonOf} />
      {second && (
        <g transform={`translate(0 ${plan.second.offset})`}>
          <Chip
            {...plan.second.leader}
            text={t('inside-requests.above', { name: main?.name ?? '' })}
            look={eraLooks(second.epoch).soft}
          />
          <ServerChains server={second} slot="follower" plan={plan} />
          <Traffic servers={[second]} caller={null} plan={plan} reasonOf={reasonOf} />
        </g>
      )}
      <LeftOut text={leftOut} plan={plan} isAlone={learner === undefined && acks === null} />
    </SheetFrame>
  );
}

function LeftOut({
  text,
  plan,
  isAlone,
}: {
  readonly text: string;
  readonly plan: Plan;
  readonly isAlone: boolean;
}): JSX.Element {
  const { x, y, width } = plan.leftOut[isAlone ? 'alone' : 'pair'];
  return (
    <Lines
      x={x + width / 2}
      y={y + 10}
      text={text}
      room={width}
      most={3}
      size={plan.font - 2}
      anchor="middle"
      colour={colours.dim}
    />
  );
}

interface TrafficProps {
  readonly servers: readonly ShownServer[];
  readonly caller: Caller | null;
  readonly plan: Plan;
  readonly reasonOf: (stay: Stay) => string;
}

/** The wires, and all requests on them and in the processors. These share one parent, so that they can glide. */
function Traffic({ servers, caller, plan, reasonOf }: TrafficProps): JSX.Element {
  const hasLeader = servers.some(({ processors }) => processors?.mode === 'leader');
  const wires = servers.flatMap(({ id, epoch, processors, wires }) =>
    [...wires, ...(caller?.server === id ? caller.wires : [])].flatMap((wire) => {
      const place = processors && plan.servers[processors.mode].wires[wire.type];
      if (!place) return [];
      const isPacket = wires.includes(wire);
      const path = isPacket && !hasLeader ? place.path.map(plan.outsideLeader) : place.path;
      return [{ wire, epoch, place: { ...place, path }, colour: isPacket ? eraInk(epoch) : colours.dim }];
    }),
  );
  const travelling = wires.flatMap(({ wire, epoch, place }): readonly Queue[] => {
    const items = wire.messages.map((message) => ({ ...message, look: eraLooks(epoch).solid, isRound: true }));
    return place.messages ? [{ area: place.messages, items }] : [];
  });
  return (
    <>
      {wires.map((each) => (
        <WireArrow key={each.wire.type} {...each} size={plan.font - 1} />
      ))}
      <Queues
        queues={[...travelling, ...servers.flatMap((server) => staysOf(server, plan, reasonOf))]}
        size={plan.font - 1}
      />
    </>
  );
}

interface WireProps {
  readonly wire: Wire;
  readonly place: WirePlan;
  readonly colour: string;
  readonly size: number;
}

function WireArrow({ wire, place: { path, label }, colour, size }: WireProps): JSX.Element {
  const t = useWords();
  const isBusy = wire.hasDelivered || wire.messages.length > 0;
  const ink = wire.isCut ? colours.bad : isBusy ? colours.ink : colour;
  return (
    <>
      <Arrow points={path} colour={ink} isBold={isBusy} isDashed={wire.isCut} />
      {label && (
        <Label
          x={label.x + label.width / 2}
          y={label.y + label.height / 2}
          text={wireName(wire, t)}
          room={label.width}
          size={size}
          anchor="middle"
          colour={ink}
          isBold
          isStruck={wire.isCut}
        />
      )}
    </>
  );
}

const wireName = ({ type }: Wire, t: Translate): string =>
  type === 'call' || type === 'reply' ? t(`inside-requests.wire.${type}`) : type;

/** The picture for a screen reader. Of each queue, it has the length and the first request. */
function phrasesOf(
  { main, learners, acks, caller }: Requests,
  reasonOf: (stay: Stay) => string,
  t: Translate,
): readonly string[] {
  const ofQueue = (name: string, count: number, first: string | undefined): string =>
    first === undefined ? '' : t('inside-requests.queue', { name, count, first });
  const ofWire = (wire: Wire): string =>
    wire.isCut || wire.messages.length > 0
      ? t(`inside-requests.wire.${wire.isCut ? 'cut' : 'busy'}`, { name: wireName(wire, t) })
      : '';
  return [
    ...(caller?.type === 'process'
      ? clientQueues.map((name) => ofQueue(`${name}Queue`, caller[name].length, caller[name][0]?.text))
      : []),
    ...(caller?.wires ?? []).map(ofWire),
    ...[main, ...learners].flatMap((server) => [
      titleOf(server, server === main ? 'leader' : 'follower', t),
      ...(server?.processors?.stages ?? []).map(({ processor, stays }) =>
        ofQueue(processor, stays.length, stays[0] && `${stays[0].text} ${reasonOf(stays[0])}`),
      ),
      ...(server?.wires ?? []).map(ofWire),
    ]),
    acks === null ? '' : acksText(acks, t),
  ];
}
