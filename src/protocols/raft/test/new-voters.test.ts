import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { processId, requestId } from '../../../engine/kernel/ids';
import { toArray } from '../../../engine/kernel/vector';
import { readScript } from '../../../engine/scenario/read-script';
import { tell } from '../../../engine/story/telling';
import { alone } from '../../shared/test/alone';
import { raftEntry } from '../entries';
import { explanations } from '../explain';
import { shortened } from '../explain/story/entry-name';
import { story } from '../explain/story/story';
import { raft } from '../model/protocol';
import { played } from './played';
import { setupOf } from './setup-fixture';

const add = { type: 'change', changes: [{ type: 'vote', id: processId(2) }], joint: false } as const;

/** Server 1 leads alone, and server 2 shall vote too. Both the test and the leader number the heartbeats. */
function joining() {
  const { config } = setupOf(2, { voters: 1 });
  const server = alone(raft, { self: processId(1), kind: 'server', config });
  server.ring('electionTimeout');
  server.save();
  server.ask(add);
  const leadNow = () => {
    const { role } = server.state().context;
    if (role.type !== 'leader') throw new Error('server 1 leads');
    return role;
  };
  return {
    ...server,
    round: () => leadNow().newcomers?.round ?? null,
    /** Server 2 confirms the log up to an index, and has heard the newest heartbeat. */
    confirm: (match: number) => server.hear(2, { type: 'Appended', term: 1, match, count: 1, round: leadNow().round }),
    write() {
      server.ask({ type: 'set', key: 'x', value: '1' });
      server.save();
      server.answers();
    },
    voters: () => server.state().context.stable.log.memberships.at(-1)?.members.voters,
  };
}

describe('a new voter', () => {
  it('counts once it has what the log had when a short round began', () => {
    const server = joining();
    server.write();
    expect(server.voters()).toEqual([1]);
    // The write came later, so it belongs to the next round.
    server.confirm(1);
    expect(server.voters()).toEqual([1, 2]);
  });

  it('needs another round after a slow one, with all entries since', () => {
    const server = joining();
    server.confirm(0);
    server.ring('catchUp');
    server.write();
    server.confirm(1);
    expect([server.round(), server.voters()]).toEqual([2, [1]]);
    server.confirm(1);
    expect(server.voters()).toEqual([1]);
    server.confirm(2);
    expect(server.voters()).toEqual([1, 2]);
  });

  it('is not added after ten slow rounds, and its client learns that', () => {
    const server = joining();
    for (let round = 1; round <= 10; round++) {
      expect(server.round()).toBe(round);
      server.confirm(round - 1);
      server.ring('catchUp');
      server.write();
      server.confirm(round);
    }
    expect([server.round(), server.voters(), server.answers()]).toEqual([
      null,
      [1],
      [{ error: 'TIMEOUT', value: null }],
    ]);
  });

  it('is not added if it does not answer for an election timeout', () => {
    const server = joining();
    server.ring('heartbeat');
    server.ring('catchUp');
    expect([server.round(), server.answers()]).toEqual([null, [{ error: 'TIMEOUT', value: null }]]);
  });

  it('must be added by the next leader if this one steps down', () => {
    const server = joining();
    server.hear(3, { type: 'Vote', term: 2, granted: false });
    expect(server.answers()).toEqual([{ error: 'NOTLEADER', value: null }]);
  });
});

const t = createTranslator('en');
const setup =
  '---\nprotocol: raft\nservers: 3\nspares: 2\n---\nrun 1ms\ntimer S1 electionTimeout in 0ms\nrun settled\n';

it('is the reason why a client has no answer yet', () => {
  const trace = played(`${setup}S1 add S4\nrun 10ms`);
  const { explainer } = explanations.raft;
  const questions = explainer.questions(trace, trace.head.world, { type: 'request', id: requestId(0) });
  const found = questions.flatMap((question) => explainer.answer(trace, trace.head.world, question));
  expect(found.map(({ sentence: { id, values } }) => t(id, values))).toEqual([
    'S4 first needs the whole log.',
    'A voter without it would count, but could not help to commit anything.',
  ]);
});

it.each([
  [
    'crash S4\nS1 add S4\nrun settled\nexpect request 1 error TIMEOUT',
    ['S4 first needs the whole log.', 'S1 does not add S4.'],
  ],
  // It was up to date when it was a learner, but now it is down.
  [
    'S1 learn S4\nrun settled\ncrash S4\nS1 add S4\nrun settled\nexpect request 2 error TIMEOUT',
    ['S4 first needs the whole log.', 'S1 does not add S4.'],
  ],
  [
    'S1 add S4\nS1 add S5\nrun settled\nexpect request 1 ok\nexpect request 2 error BUSY',
    ['S4 first needs the whole log.', 'S1 refuses “add S5”.', 'S1 now counts four voters.'],
  ],
  [
    'S1 joint add S4 add S5\nrun settled\nexpect request 1 ok',
    // The second time, the old members no longer count.
    [
      'S4, S5 first need the whole log.',
      'S1 now counts the old voters and the new ones.',
      'S1 now counts five voters.',
    ],
  ],
  // Nothing would change, so nothing is committed either.
  ...['add S2', 'remove S4', 'joint add S2 remove S4'].map((request) => [
    `S1 ${request}\nrun settled\nexpect request 1 error REFUSED\nexpect committed 1`,
    [`S1 changes nothing for “${shortened(request)}”.`],
  ]),
])('says what happens to a new server: %s', (commands, expected) => {
  const scenes = toArray(tell(played(`${setup}${commands}`), story).scenes);
  const said = scenes.map(({ claim: { says } }) => t(says.id, says.values));
  expect(said.filter((each) => expected.includes(each))).toEqual(expected);
});

it.each(['add S9', 'learn S9', 'remove S9', 'transfer S9', 'joint add S4 remove S9'])(
  'cannot be one that the cluster does not have: %s',
  (request) => {
    const text = `---\nprotocol: raft\nservers: 3\nspares: 1\n---\nrun settled\nleader ${request}`;
    const read = readScript({ text, file: '' }, [raftEntry]);
    expect(read).toMatchObject({
      ok: false,
      problems: [
        { line: 7, column: 8 + request.indexOf('S9'), found: 'S9', expected: { values: { what: 'S1, S2, S3, S4' } } },
      ],
    });
  },
);

it.each(['on', 'off'])('asks no learner for its vote, with pre-vote %s', (preVote) => {
  const trace = played(`---\nprotocol: raft\nservers: 3\nlearners: 1\nconfig: {preVote: ${preVote}}\n---\nrun settled`);
  const sent = toArray(trace.steps).flatMap(({ effects }) => effects.filter((effect) => effect.type === 'send'));
  const asked = sent.filter(({ message }) => message.type === 'RequestVote' || message.type === 'PreVote');
  expect(new Set(asked.map(({ to }) => to)).size).toBe(2);
});
