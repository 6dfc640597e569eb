import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { packages } from '../../../src/protocols/packages';
import { forced } from './forced';
import { forgotten } from './forgotten';
import { foreseen } from './hindsight';
import { measured } from './measure';
import { members } from './members';
import { unjudged } from './unjudged';
import { winners } from './winners';

/** The catalogues that have sentences of a story, by the start of their ids. */
const catalogues = [
  ['story', 'engine/i18n/en/story.json', /^(act|end)\.|\.act\.|\.(because|reason)$/],
  ['timeouts', 'engine/i18n/en/timeouts.json', /^(?!chapter|fires|soFar)/],
  ...packages.map(({ name, replaces }) => [
    replaces?.protocol ?? name,
    `protocols/${name}/words/en.json`,
    name === 'sagas' ? /^story\.(key|why|broken)\./ : /^(story|service)\.(claim|because|key|line|won)\./,
  ]),
];

const texts = catalogues.flatMap(([prefix, path, isTold]) =>
  Object.entries(JSON.parse(readFileSync(new URL(`../../../src/${path}`, import.meta.url), 'utf8')))
    .filter(([key]) => isTold.test(key))
    .map(([key, text]) => ({ id: `${prefix}.${key}`, text })),
);

const namesTime = /\{time\}|[\d}] (ms|s|seconds)\b/;
const predicts =
  /\b(cannot(?! (know|see|tell))|will(?![^.]*\?)|in vain|nobody (wins|can)|(no \w+|none|neither) can|can (\w+ nothing|never)|stuck|blocked)\b/i;
const needsJudge = ({ id, text }) => /^timeouts\.|\.won\./.test(id) || namesTime.test(text) || predicts.test(text);

const judged = Object.keys({ ...measured, ...foreseen, ...winners, ...forgotten, ...forced, ...members });
const excused = Object.values(unjudged).flat();

it('a text with a time, a prediction, or the cause of a timeout or a win has a judge or an excuse', () => {
  const open = texts.filter((each) => needsJudge(each) && ![...judged, ...excused].includes(each.id));
  expect(open.map(({ id, text }) => `${id}: ${text}`)).toEqual([]);
});

it('every judge has a text, and every excuse is needed', () => {
  expect(judged.filter((id) => !texts.some((each) => each.id === id))).toEqual([]);
  expect(
    excused.filter((id) => judged.includes(id) || !texts.some((each) => each.id === id && needsJudge(each))),
  ).toEqual([]);
});
