import { type Plan, path, rect, type ServerPlan } from './plan';

const leader: ServerPlan = {
  panel: rect(196, 29, 1023, 97),
  title: rect(204, 93, 132, 24),
  boxes: {
    Leader: rect(204, 34, 96, 44),
    Prep: rect(320, 34, 108, 44),
    Proposal: rect(448, 34, 98, 44),
    Commit: rect(566, 34, 418, 44),
    ToBeApplied: rect(1004, 34, 114, 44),
    Final: rect(1138, 34, 74, 44),
    Sync: rect(516, 89, 226, 32),
    Ack: rect(760, 89, 58, 32),
  },
  into: { Sync: path('490,78 490,105 516,105') },
  wires: {
    call: { path: path('176,64 204,64') },
    reply: { path: path('1175,34 1175,24 190,24 190,44 176,44') },
  },
};

const entrance = rect(312, 197, 124, 44);
const commit = { path: path('970,105 970,197'), label: rect(974, 128, 66), messages: rect(978, 156, 130) };
const follower: ServerPlan = {
  panel: rect(196, 150, 1023, 96),
  title: rect(204, 157, 132, 24),
  boxes: {
    Follower: entrance,
    Observer: entrance,
    Commit: rect(516, 197, 590, 44),
    Final: rect(1138, 197, 74, 44),
    Sync: rect(516, 155, 226, 32),
    SendAck: rect(760, 155, 84, 32),
  },
  into: {},
  wires: {
    call: { path: path('176,219 312,219'), label: rect(204, 188, 90), messages: rect(232, 209, 60) },
    reply: { path: path('1175,241 1175,253 176,253') },
    REQUEST: { path: path('374,197 374,78'), label: rect(292, 128, 72), messages: rect(380, 128, 70) },
    PROPOSAL: { path: path('490,78 490,171 516,171'), label: rect(496, 128, 82), messages: rect(584, 128, 150) },
    ACK: { path: path('844,171 940,171 940,118'), label: rect(898, 128, 38), messages: rect(858, 161, 76) },
    COMMIT: commit,
    INFORM: commit,
  },
};

const single = {
  panel: rect(196, 90, 1023, 110),
  title: rect(204, 98, 150, 24),
  into: {},
  wires: {
    call: { path: path('176,162 312,162'), label: rect(204, 131, 90), messages: rect(232, 152, 60) },
    reply: { path: path('1175,184 1175,214 176,214') },
  },
};
const [first, final] = [rect(312, 140, 124, 44), rect(1138, 140, 74, 44)];

export const widePlan: Plan = {
  font: 16,
  servers: {
    leader,
    follower,
    observer: { ...follower, into: { Sync: path('970,171 742,171') } },
    standalone: { ...single, boxes: { Prep: first, Sync: rect(516, 140, 590, 44), Final: final } },
    'read-only': { ...single, boxes: { ReadOnly: first, Prep: rect(720, 140, 124, 44), Final: final } },
  },
  client: { panel: rect(1, 29, 175, 230), outgoing: rect(6, 78, 165, 54), pending: rect(6, 150, 165, 104) },
  acks: {
    slots: rect(836, 93, 124, 24),
    text: rect(982, 95, 230),
    lines: [path('818,105 836,105'), path('960,105 970,105 970,78')],
  },
  leftOut: { pair: rect(1060, 128, 158), alone: rect(1060, 226, 158) },
  second: { offset: 176, leader: rect(196, 98, 1023, 28) },
  outsideLeader: ([x, y]) => [x, Math.max(y, 126)],
};
