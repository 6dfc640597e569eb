import { readFileSync } from 'node:fs';
import { scriptOf } from '../../../../../test/scenarios/entry';
import { shippedScenarios } from '../../../../cli/shipped';
import { perform } from '../../../../engine/scenario/play';

/** The runs of all shipped scenarios of ZooKeeper. */
export const shippedRuns = () =>
  shippedScenarios()
    .filter(({ path }) => /protocols[/\\]zookeeper[/\\]/.test(path))
    .map(({ id, path }) => ({ id, trace: perform(scriptOf(readFileSync(path, 'utf8'), `${id}.txt`)).trace }));
