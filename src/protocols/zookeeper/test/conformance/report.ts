import { expect, it } from 'vitest';
import { differing, type Row, report } from '../../../shared/test/report';

export * from '../../../shared/test/report';

/** Declares the test that no case differs, and that the committed report lists exactly these cases. */
export function itConforms(name: string, rows: readonly Row[]): void {
  it(`${name.replaceAll('-', ' ')}: does what ZooKeeper does`, async () => {
    expect(differing(rows)).toEqual([]);
    await expect(report(rows)).toMatchFileSnapshot(`./reports/${name}.txt`);
  });
}

/** The reason for a case that only the package with clients can run. */
export const withClients = (what: string): string => `needs ${what}: see the report of zookeeper-service`;
