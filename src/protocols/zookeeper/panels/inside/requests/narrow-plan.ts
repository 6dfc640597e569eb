import { type Plan, path, rect, type ServerPlan, type WirePlan } from './plan';

const leader: ServerPlan = {
  panel: rect(200, 104, 135, 285),
  title: rect(222, 108, 102),
  boxes: {
    Leader: rect(205, 132, 119),
    Prep: rect(205, 162, 119),
    Proposal: rect(205, 192, 119, 24),
    Sync: rect(205, 226, 64, 44),
    Ack: rect(279, 237, 34, 22),
    Commit: rect(205, 304, 119, 26),
    ToBeApplied: rect(205, 339, 119, 19),
    Final: rect(205, 367, 119, 19),
  },
  into: { Sync: path('237,216 237,226'), Commit: path('319,216 319,304') },
  wires: { call: { path: path('213,98 213,132') }, reply: { path: path('324,376 330,376 330,98') } },
};

/** A wire that crosses the gap between the two servers at `y`. */
const across = (y: number, points: string): WirePlan => ({
  path: path(points),
  label: rect(134, y - 19, 64),
  messages: rect(140, y + 2, 58),
});

const entrance = rect(14, 161, 113, 22);
const commit = across(324, '226,294 226,299 201,299 201,324 127,324');
const follower: ServerPlan = {
  panel: rect(1, 104, 131, 285),
  title: rect(26, 108, 104),
  boxes: {
    Follower: entrance,
    Observer: entrance,
    Sync: rect(34, 198, 93, 44),
    SendAck: rect(34, 256, 93, 22),
    Commit: rect(14, 286, 113, 70),
    Final: rect(14, 367, 113, 19),
  },
  into: { Commit: path('22,183 22,286') },
  wires: {
    call: { path: path('22,98 22,161') },
    reply: { path: path('14,376 7,376 7,98') },
    REQUEST: across(170, '127,170 205,170'),
    PROPOSAL: across(211, '205,211 127,211'),
    ACK: { ...across(267, '127,267 190,267 190,284 205,284'), messages: rect(133, 269, 55) },
    COMMIT: commit,
    INFORM: commit,
  },
};

const single = {
  panel: rect(1, 104, 334, 285),
  title: rect(196, 110, 132),
  into: {},
  wires: { call: { path: path('168,98 168,144') }, reply: { path: path('48,356 22,356 22,98') } },
};
const [first, final] = [rect(48, 144, 240, 44), rect(48, 334, 240, 44)];

export const narrowPlan: Plan = {
  font: 14,
  servers: {
    leader,
    follower,
    observer: { ...follower, into: { ...follower.into, Sync: path('137,324 137,220 127,220') } },
    standalone: { ...single, boxes: { Prep: first, Sync: rect(48, 212, 240, 98), Final: final } },
    'read-only': { ...single, boxes: { ReadOnly: first, Prep: rect(48, 239, 240, 44), Final: final } },
  },
  client: { panel: rect(1, 44, 334, 54), outgoing: rect(84, 47, 248, 23), pending: rect(84, 72, 248, 23) },
  acks: { slots: rect(205, 274, 108), text: null, lines: [path('296,259 296,274'), path('264,294 264,304')] },
  leftOut: { pair: rect(134, 102, 64), alone: rect(28, 110, 134) },
  second: { offset: 294, leader: leader.panel },
  outsideLeader: ([x, y]) => [Math.min(x, 200), y],
};
