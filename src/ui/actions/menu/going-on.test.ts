import { describe, expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { createPlayer } from '../../../state/player/create-player';
import { stillClock } from '../../../state/player/player-fixture';
import { sourceOf } from '../../../state/player/source-fixture';
import { goingOn } from './going-on';

function playedTo(header, commands) {
  const source = sourceOf('run', `---\n${header}\n---\nrun settled\n${commands}\nrun 1ms`);
  const { getState } = createPlayer({ entries, scenarios: [source] }, stillClock(), { isWorkbench: false });
  getState().seekStep(getState().scriptEnd);
  const world = () => worldAtPlayhead(getState());
  return { getState, world, offer: () => goingOn(world(), getState().entry) };
}

describe('going on without the others', () => {
  it.each(['raft', 'zookeeper'])('lets the last two of five write again in %s, and is undone at once', (protocol) => {
    const { getState, world, offer } = playedTo(`protocol: ${protocol}\nservers: 5`, 'crash S1 S3 S5');
    expect(getState().act(offer().acts)).toBe(true);
    getState().toEnd();
    expect(world().processes.map(({ disk }) => disk.voters)).toEqual([null, [2, 4], null, [2, 4], null]);
    expect(getState().entry.story.receipts.availability(world())).toBe('writable');
    expect(offer()).toBeNull();
    getState().undo();
    expect(world().processes.filter(({ disk }) => disk.voters)).toEqual([]);
  });

  it.each(['raft', 'zookeeper'])('is not offered in %s while a majority runs', (protocol) => {
    expect(playedTo(`protocol: ${protocol}\nservers: 3`, 'crash S1').offer()).toBeNull();
  });

  it.each([
    ['servers: 3\nclients: 1', 'noOwnVoters'],
    ['servers: 3\nconfig: {groups: [[S1], [S2], [S3]]}', 'badVoters'],
  ])('is refused with %j', (header, why) => {
    expect(playedTo(header, 'crash S1 S2').offer().refusal).toBe(why);
  });
});
