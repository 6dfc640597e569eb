import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runOf } from '../../../../test/algorithms/describe-algorithms';
import { rewind } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { tell } from '../../../engine/story/telling';
import { zookeeperService } from '..';
import { recipeAt } from '../algorithm/recipe';
import { serviceEntry } from '../entries';

const { story } = serviceEntry;
const shipped = readFileSync(new URL('scenarios/lock-fencing.txt', zookeeperService.home), 'utf8');
// Other names show that nothing depends on them.
const text = shipped.replace(/\bD\b/g, 'DB').replace(/\bA\b/g, 'X');
const trace = runOf(text);
const scenes = toArray(tell(trace, story).scenes);
const fences = scenes.filter(({ claim }) => ['fences', 'fenced'].includes(claim.kind));

function shownAt(past): string {
  const { title, lines, at, status } = recipeAt(past);
  return `${title.values.name}: ${lines[at].trim()} (${status.values.status})`;
}

describe('a recipe in the view Algorithm', () => {
  it('has the line of the client that a sentence is about', () => {
    const shown = (kind: string): string =>
      shownAt(rewind(trace, scenes.find(({ claim }) => claim.kind.startsWith(kind)).step));
    expect(['recipe', 'holds', 'silent', 'fences'].map(shown)).toEqual([
      'X: own = create -p -e -s $path/n- $self (answer)',
      'X: hold lock $path $time (release)',
      'X: hold lock $path $time (paused)',
      'B: hold lock $path $time (release)',
    ]);
  });

  it('is there for every sentence of the lock run, once a client has begun it', () => {
    const later = scenes.slice(scenes.findIndex(({ claim }) => claim.kind === 'recipe'));
    expect(later.filter(({ step }) => recipeAt(rewind(trace, step)) === null)).toEqual([]);
  });

  it.each([
    ['sleep 1s', '', 'C1: sleep 1s (time)'],
    ['sleep 1s', 'crash C1', 'C1: sleep 1s (down)'],
    ['show <b>{x}~', '', 'C1: show <b>{x}~ (end)'],
  ])('can be the user’s own, ending with “%s”, then “%s”', (line, command, expected) => {
    const front = `servers: 1\nclients: 1\nprograms:\n  mine: |\n    show begun\n    ${line}`;
    const run = runOf(`---\n${front}\n---\nrun settled\nC1 recipe mine\n${command}`);
    expect(shownAt(rewind(run, toArray(run.interventions).at(-1).step))).toBe(expected);
  });
});

describe('a store', () => {
  it('names each writer and its lock znode', () =>
    expect(
      fences.map(({ claim: { says } }) => `${says.values.kind} ${says.values.writer} ${says.values.path}`),
    ).toEqual(['checks B n-1', 'accepts B n-1', 'checks X n-0', 'refuses X n-0']));

  it('shows its refusal on its card', () => {
    const { world } = trace.head;
    const { title, look, lines } = story.face(world.processes.at(-1), world, trace.milestones);
    expect(title.id).toMatch(/called\.store$/);
    expect([look, lines[0][0].values]).toEqual(['blocked', { kind: 'refuses', writer: 'X', path: 'n-0' }]);
  });

  it('does not blame the lock if the write itself fails', () => {
    const failing = runOf(`${text}\nDB multi check /lock/n-0000000001 0 ; set /missing b\nrun settled`);
    expect(toArray(tell(failing, story).scenes).at(-1).claim.kind).toBe('failed');
  });
});
