import { expect, it } from 'vitest';
import { lastScreen } from '../../../../../test/play/judged/last-screen';

it.each([
  [
    'servers: 5',
    '',
    'crash leader',
    'S4 leads epoch 2. | All four had the same log, so the largest id won. Writes stopped for 250 ms.',
  ],
  [
    'servers: 25',
    '',
    'crash leader',
    'S24 leads epoch 2. | All 24 had the same log, so the largest id won. Writes stopped for 250 ms.',
  ],
  [
    'servers: 3; observers: 1',
    '',
    'crash leader',
    'S2 leads epoch 2. | S2’s voters had the same log, so the larger id won. Writes stopped for 250 ms.',
  ],
  [
    'servers: 5',
    '',
    'partition S1 S2 S3 / S4 S5',
    'S3 leads epoch 2. | S3’s voters had the same log, so the largest id won. Writes stopped for 10 s.',
  ],
  [
    'servers: 5',
    '',
    'crash leader; crash leader',
    'S3 leads epoch 3. | All three had the same log, so the largest id won. Writes stopped for 340 ms.',
  ],
  [
    'servers: 3',
    'crash S2; S3 create /a; run settled; crash S3; run settled',
    'start S2',
    'S1 leads epoch 2. | Among its voters, S1 had the newest log (1.1). Writes stopped for 260 ms.',
  ],
  [
    'servers: 5',
    'crash S4; S5 create /a; run settled; crash S3; crash S5; run settled',
    'start S4',
    'S2 leads epoch 2. | S2 and S1 had the same log, so the larger id won. Writes stopped for 270 ms.',
  ],
  [
    'servers: 3',
    'crash S1; crash S3; start S3; run settled; crash S3; run settled',
    'start S1',
    'S2 leads epoch 3. | Among its voters, S2 had seen the newest epoch. Writes stopped for 260 ms.',
  ],
  [
    'servers: 3; config: {variant: paper}',
    '',
    'crash leader',
    'S2 leads epoch 2. | Only ids count here, so the largest one won. Writes stopped for 250 ms.',
  ],
  [
    'servers: 5',
    'crash S5; crash S4; crash S3; run settled; start S3; run leaderElected',
    'start S5',
    'S3 leads epoch 2. | S3 won because the better vote of S5 came too late. Writes stopped for 270 ms.',
  ],
  ['servers: 1', 'crash S1', 'start S1', 'S1 leads epoch 2. | Writes stopped for 210 ms.'],
])('with %s and "%s", the last screen after "%s" says who has won, and why', (setup, script, commands, screen) => {
  expect(lastScreen(setup, script, commands)).toBe(screen);
});

it.each([
  [
    'no server leads',
    '',
    'crash S5; crash S4; crash S3',
    'Only two servers can vote. Neither can lead. | S1 and S2 wait for one of S3, S4 and S5. A majority of five is three.',
  ],
  [
    'a write was interrupted',
    'S5 create /a; run until S1 receives PROPOSAL',
    'crash S5',
    'S4 leads. Uncommitted write 1.1 survives. | All four had the same log, so the largest id won. The client got no answer.',
  ],
  [
    'the last act has caused no election',
    '',
    'crash S5; start S5',
    'S5 follows S4, and has the same log. | Its larger id does not matter, because S4 was already elected.',
  ],
])('the last screen has other news if %s', (_, script, commands, screen) => {
  expect(lastScreen('servers: 5', script, commands)).toBe(screen);
});
