import { expect, it } from 'vitest';
import { createTranslator } from '../../engine/i18n/translator';
import { WordsContext } from '../../engine/i18n/use-words';
import { createPage } from '../../state/page/create-page';
import { playerOf } from '../../state/player/player-fixture';
import { answerText, currentReceipts } from '../client/client-facts';
import { placeReceipts, spreadOut } from '../client/place-receipts';
import { tripsSince } from '../client/trips';
import { layoutOf } from '../layout/layout-of';
import { IsAsking } from '../stage/ring';
import { markupIn } from './page-fixture';
import { RunFrame } from './run-frame';

const t = createTranslator('en');

/** The texts that the client draws at the end of a run. */
function drawn(lines: string, { kind = 'laptop', isAsking = false, width = 1440 } = {}): string {
  const player = playerOf(`---\nservers: 3\n---\nrun settled\n${lines.replaceAll('; ', '\n')}\n`);
  player.getState().toEnd();
  const layout = layoutOf({ box: { width }, kind, parts: { cards: 'whole', client: true } });
  const markup = markupIn(
    createPage(player),
    <WordsContext value={t}>
      <IsAsking value={isAsking}>
        <RunFrame layout={layout} />
      </IsAsking>
    </WordsContext>,
  );
  const own = markup.slice(markup.indexOf('class="client"'));
  return [...own.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text).join('|');
}

const unanswered = 'S3 create /a x; run until any sends ACK; crash S3; run settled';
const write = (path: string): string => `leader create ${path} x; run settled`;

it('shows what the client heard, what is true, and the outage', () => {
  expect(drawn(unanswered)).toMatch(/^Client\|create \/a\|no answer\|1\.1\|took effect\|Last outage:\|\d/);
});

it('hides the tag and the outage while a question is open', () => {
  expect(drawn(unanswered, { isAsking: true })).toBe('Client|create /a|no answer');
});

it('shows only the last of the answered requests', () => {
  expect(drawn(['/a', '/b', '/c'].map(write).join('; '))).toBe('Client|create /c|OK');
});

it('says the reason of a refusal in words', () => {
  const t = createTranslator('en');
  const texts = ['LOST', 'NOTLEADER'].map((answer) => answerText({ heard: 'refused', answer }, t));
  expect(texts).toEqual(['refused: overwritten', 'refused: not the leader']);
  expect(answerText({ heard: 'ok', answer: 'LOST' }, t)).toBe('OK: LOST');
});

it('leaves out an error that has no room', () => {
  const twice = ['/a', '/a'].map(write).join('; ');
  expect(drawn(twice)).toContain('refused: NODEEXISTS');
  expect(drawn(twice, { kind: 'phone', width: 200 })).toBe('Client|create /a|refused');
});

it('keeps the alarm about a lost write after its receipt has given way', () => {
  const wipe = ['crash', 'wipe', 'start'].flatMap((verb) => ['S1', 'S2', 'S3'].map((name) => `${verb} ${name}`));
  const lines = [write('/a'), ...wipe, 'run settled', write('/b')].join('; ');
  expect(drawn(lines, { kind: 'phone' })).toBe('Client|create /b|OK|create /a|lost');
});

const receipt = (text: string, more = {}) => ({
  name: { id: 'story.plain', values: { text } },
  target: 1,
  heard: 'ok',
  answer: null,
  askedAt: 10,
  heardAt: 20,
  ...more,
});

it('keeps a receipt that waits, and one with a tag until the next request', () => {
  const waiting = receipt('a', { heard: 'waiting', heardAt: null, fate: null });
  const tagged = receipt('b', { heard: 'noAnswer', fate: { type: 'tookEffect' } });
  const [plain, early, late] = [10, 15, 30].map((askedAt) => receipt('c', { askedAt, fate: null }));
  expect(currentReceipts([waiting, tagged, plain, early])).toEqual([waiting, tagged, early]);
  expect(currentReceipts([waiting, tagged, plain, late])).toEqual([waiting, late]);
});

it('gives each receipt two lines in a narrow room, and then leaves out the oldest', () => {
  const receipts = ['create /a', 'create /b'].map((name) => receipt(name, { fate: null }));
  const placed = (width: number) =>
    placeReceipts(receipts, { width, font: 18, kept: 100 }, t).map((slot) => [t(slot.receipt.name), slot.isStacked]);
  expect(placed(500).flat()).toEqual(['create /a', false, 'create /b', false]);
  expect(placed(300).flat()).toEqual(['create /a', true, 'create /b', true]);
  expect(placed(250).flat()).toEqual(['create /b', false]);
});

it('moves the receipts of neighbours apart, and keeps them on the stage', () => {
  const labels = [20, 150, 190].map((middle) => ({ middle, width: 60 }));
  expect(spreadOut(labels, [0, 200])).toEqual([0, 80, 140]);
});

it('sends each request and each answer along the wire once, and nothing for a closed connection', () => {
  const labels = (step: number, more = {}) => tripsSince(step, [receipt('a', more)]).map(({ label }) => t(label));
  expect([9, 10, 20].map((step) => labels(step))).toEqual([['a', 'OK'], ['OK'], []]);
  expect(labels(10, { heard: 'noAnswer' })).toEqual([]);
});

it('sends no older answer after a new request', () => {
  const receipts = [receipt('a'), receipt('b', { askedAt: 30, heard: 'waiting', heardAt: null })];
  expect(tripsSince(15, receipts).map(({ label }) => t(label))).toEqual(['b']);
});
