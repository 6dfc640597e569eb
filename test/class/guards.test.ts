import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { codeOf, newKey } from '../../src/features/class/model/keys';
import { closed, movedTo, sceneOf } from '../../src/features/class/model/lecturer';
import { classLimits } from '../../src/features/class/model/limits';
import { refusals, wireVersion } from '../../src/features/class/model/messages';
import { classAt, closedAfter, joining, lecturerAt, phoneAt, placeAt, startRelay, topic, until } from './fixture';

const opening = (secret) => ({ type: 'open', version: wireVersion, secret });

/** The connections of the others are the same as before, and work. */
async function expectUnharmed({ lecturer, phone }, harm) {
  const sockets = [lecturer.socket(), phone.socket()];
  await harm();
  phone.choose(1);
  expect(await phone.settled()).toBe('counted');
  expect(phone.state().scene).toMatchObject({ place: { stop: 0 }, poll: { split: null } });
  expect(lecturer.split()).toEqual([0, 1, 0]);
  expect(lecturer.socket() === sockets[0] && phone.socket() === sockets[1]).toBe(true);
}

/** The HTTP status of a handshake. */
function statusOf(socket) {
  socket.on('error', () => undefined);
  return Promise.race([once(socket, 'upgrade'), once(socket, 'unexpected-response')]).then(
    (args) => args.at(-1).statusCode,
  );
}

describe('the relay', { timeout: 20_000 }, () => {
  it('lets no student move the class, close a question, or confirm an answer', async () => {
    const all = await classAt();
    const { relay, lecturer } = all;
    const scenes = [closed(lecturer.state().class), movedTo(lecturer.state().class, placeAt(5), null)].map((state) => ({
      type: 'scene',
      scene: sceneOf(state),
    }));
    const others = [
      { type: 'receipts', receipts: [] },
      { type: 'piece', lecture: 'one', index: 0, total: 1, text: '' },
      opening(newKey()),
    ];
    await expectUnharmed(all, async () => {
      for (const message of [...scenes, ...others])
        expect(await closedAfter(relay, joining(lecturer.room), message)).toBe(refusals.invalid);
      // The id of the room is all that the projector shows. As a secret, it opens another room.
      await closedAfter(relay, opening(lecturer.room), ...scenes, '');
    });
  });

  it('sends a phone neither the secret, nor the answers of others, nor the solution before its time', async () => {
    const { relay, lecturer, phone } = await classAt();
    const heard = [];
    const spy = phoneAt(relay, lecturer.room);
    spy.socket().on('message', (data) => heard.push(JSON.parse(data)));
    await spy.sees(0);
    const before = heard.length;
    phone.choose(2);
    await phone.settled();
    lecturer.change(closed);
    await until(spy, ({ scene }) => scene.poll.split !== null);
    expect(heard[before - 1].scene.poll.split).toBeNull();
    expect(heard.slice(before)).toMatchObject([
      { type: 'scene', scene: { poll: { split: [0, 0, 1] }, solutions: [] } },
    ]);
    expect(JSON.stringify(heard)).not.toContain(lecturer.state().class.secret);
  });

  it('accepts only its own origin, also behind a reverse proxy with a sub-path', async () => {
    const { connect } = await startRelay();
    const origin = 'https://school.example';
    const sockets = [
      connect({ origin }),
      connect({ origin: 'http://127.0.0.1:1' }),
      connect({ origin: 'null' }),
      connect({ origin: undefined }),
      connect({}, '/other'),
      connect({ origin, headers: { host: 'school.example:443' } }, '/course/class'),
      connect({ origin, headers: { 'x-forwarded-host': 'school.example' } }),
    ];
    expect(await Promise.all(sockets.map(statusOf))).toEqual([403, 403, 403, 403, 404, 101, 101]);
  });

  it('closes only the connection that sends over 64 KiB, or a flood', async () => {
    const all = await classAt();
    const join = joining(all.lecturer.room);
    const flood = Array(400).fill({ type: 'fetch', lecture: 'none', index: 0 });
    await expectUnharmed(all, async () => {
      expect(await closedAfter(all.relay, join, ' '.repeat(classLimits.messageBytes + 1))).toBe(1009);
      expect(await closedAfter(all.relay, join, ...flood)).toBe(refusals.flood);
    });
  });

  it('takes nothing but numbers from a student', async () => {
    const all = await classAt();
    const { relay, lecturer } = all;
    const answer = { type: 'answer', poll: lecturer.state().class.shown, serial: 1 };
    const wrong = ['{', 'null', ...['<b>', '=1+1', -1, 0.5, 1e9, null].map((choice) => ({ ...answer, choice }))];
    await expectUnharmed(all, async () => {
      for (const message of wrong)
        expect(await closedAfter(relay, joining(lecturer.room), message)).toBe(refusals.invalid);
      expect(await closedAfter(relay, joining(lecturer.room, '__proto__'))).toBe(refusals.invalid);
      // The schema does not know that this question has three options.
      await closedAfter(relay, joining(lecturer.room), { ...answer, choice: 3 }, '');
    });
    expect(Object.keys(lecturer.state().class.polls[0].ballots)).toEqual([all.phone.state().seat.token]);
  });

  it('limits wrong codes, but neither right ones nor the QR code', async () => {
    const { relay, lecturer } = await classAt({ guesses: { burst: 2, perSecond: 0 } });
    const code = codeOf(lecturer.room);
    const wrong = code === '000000' ? '111111' : '000000';
    await Promise.all([1, 2, 3].map(() => phoneAt(relay, code).sees(0)));
    const statuses = [];
    for (const room of [wrong, wrong, wrong, code]) statuses.push(await closedAfter(relay, joining(room)));
    expect(statuses).toEqual([refusals.noRoom, refusals.noRoom, refusals.guesses, refusals.guesses]);
    await phoneAt(relay, lecturer.room).sees(0);
  });

  it('limits rooms, phones and connections, and a phone keeps its seat', async () => {
    const { relay, lecturer, phone } = await classAt({ rooms: 1, phones: 1 });
    expect(await closedAfter(relay, opening(newKey()))).toBe(refusals.full);
    expect(await closedAfter(relay, joining(lecturer.room))).toBe(refusals.full);
    await phoneAt(relay, lecturer.room, phone.storage).sees(0);
    await until(phone, ({ link }) => link === 'replaced');
    const small = await startRelay({ connections: 1 });
    await lecturerAt(small);
    expect(await statusOf(small.connect())).toBe(503);
  });

  it('drops a connection that does not greet', async () => {
    expect(await closedAfter(await startRelay({ beatMs: 20 }))).toBe(1006);
  });

  it('carries the largest scene that a page can make', async () => {
    const { lecturer, phone } = await classAt();
    const long = '\u0001'.repeat(5000);
    const largest = {
      ...topic,
      question: long,
      options: Array(99).fill(long),
      practice: Array(2).fill('x'.repeat(60)),
    };
    lecturer.change((first) =>
      Array.from({ length: 80 }).reduce((before, _, stop) => movedTo(before, placeAt(stop + 1, true), largest), first),
    );
    await phone.sees(80);
    expect(phone.state().scene.solutions).toHaveLength(classLimits.solutions);
  });
});
