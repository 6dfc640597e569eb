import { describe, expect, it } from 'vitest';
import { toldIn } from './told-in';

describe('the story of a ZooKeeper run with leftovers of an earlier attempt', () => {
  const three = (...more: readonly string[]): readonly string[] => ['---', 'servers: 3', ...more, '---'];

  it('does not tell the synchronization of an old connection when a server returns', () => {
    const said = toldIn(...three(), 'run settled', 'S3 create /a', 'run settled', 'die S1', 'start S1', 'run 1s');
    expect(said.filter((text) => text === 'S1 starts.')).toHaveLength(1);
  });

  it('does not say that all followers have the log after one has died during its snapshot', () => {
    const disks = 'disks: {S2: {log: [1.1]}, S3: {log: [1.1]}}';
    const said = toldIn(...three(disks), 'run until S1 receives SNAP', 'die S1', 'run 1s');
    expect(said.slice(said.indexOf('S1 has no data yet, and gets a snapshot.'))).not.toContain(
      'All followers of S3 already have its log.',
    );
  });
});
