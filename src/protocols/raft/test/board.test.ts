import { describe, expect, it } from 'vitest';
import {
  fieldsOf,
  mistakesIn,
  offers,
  pasted,
  read,
  started,
  stopped,
  titles,
  typed,
} from '../../../../test/scenarios/typed-start';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { groupsOf, withAnswers } from '../../../engine/runs/start/draft';
import { remove } from '../../../engine/runs/start/edits';
import { paste } from '../../../engine/runs/start/paste';
import { readText } from '../../../state/player/start/read-text';
import { currentScene } from '../../../state/player/story/told-run';

describe('a typed start of Raft', () => {
  it('gives named rows to their servers, and adds the missing ones', () => {
    expect(fieldsOf(pasted('raft', 's7: 1 3\nS2: 1'))).toMatchObject({
      servers: '7',
      disks: { S1: { log: [] }, S2: { term: '3', log: ['1'] }, S7: { log: ['1', '3'] } },
    });
  });

  it('says that it skips a term in the name of a row', () => {
    expect(paste(pasted('raft'), 'S1 (term 8): 1 4\nS2: 1', 0).notes).toContainEqual({
      id: 'rows.skipped',
      values: { skipped: 'term 8' },
    });
  });

  it('names the place and the reason of each mistake', () => {
    expect(mistakesIn(typed(pasted('raft', '1 1 3 2\n1 x\n1 3'), 'S3', 'term', '２'))).toEqual([
      'S1 4 raft.scenario.termFalls',
      'S2 2 scenario.numberIn',
      'S3 term raft.scenario.termOfLog',
    ]);
  });

  it('states its limits, and cuts nothing off', () => {
    const draft = pasted('raft', '1 '.repeat(1001));
    expect(mistakesIn(draft)).toEqual(['S1 1001 builder.mostEntries']);
    expect(paste(draft, '1\n'.repeat(26), 0)).toEqual({
      draft,
      notes: [{ id: 'builder.tooMany', values: { count: 26, most: 25 } }],
    });
  });

  it('keeps logs and votes with their servers if one is removed', () => {
    const draft = typed(pasted('raft', '1\n1 1\n1 1 2'), 'S2', 'votedFor', 'S3');
    expect(fieldsOf(remove(draft, groupsOf(draft)[0], 'S1').draft)).toMatchObject({
      servers: '2',
      disks: { S1: { votedFor: 'S2' }, S2: { log: ['1', '1', '2'] } },
    });
  });

  it('keeps the logs while the user types another number of servers', () => {
    const draft = ['', '1', '12'].reduce((next, servers) => withAnswers(next, { servers }), pasted('raft', '1\n1 2'));
    expect(fieldsOf(draft)).toMatchObject({ servers: '12', disks: { S2: { log: ['1', '2'] } } });
  });

  it('keeps the title and the commands of its text', () => {
    const { draft } = readText(
      '---\ntitle: Quiz\nprotocol: raft\nstart: none\n---\nstart S1 S2 S3\nrun 1s',
      offers,
      titles,
    );
    expect(read(stopped(draft, 'S2')).result.scenario.parts).toMatchObject({
      fields: { title: 'Quiz' },
      lines: ['start S1 S3', 'run 1s'],
    });
  });

  it('opens with the whole cluster, in which no server knows of a commit', () => {
    const run = started(stopped(pasted('raft', '1\n'.repeat(5)), 'S1'));
    const world = worldAtPlayhead(run);
    expect(currentScene(run).claim.kind).toBe('opening');
    expect(
      world.processes.flatMap((server) => run.entry.story.place(server, world).cells.map(({ committed }) => committed)),
    ).toEqual(Array(5).fill(false));
  });
});
