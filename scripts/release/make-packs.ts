import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../src/engine/kernel/assert';
import { fileId } from '../../src/engine/lessons/file-id';
import { readHtmlFile } from '../../src/engine/sharing/one-file/html-file';
import { recorderIn } from './make-calls';
import { pixel } from './make-decks';
import { hiddenDecks } from './make-hidden-decks';
import { goalFiles } from './make-homework';
import { voteFiles } from './make-own-homework';
import { zippedLecture } from './make-pdf-lecture';
import { savedPage } from './make-saved-pages';
import { classFiles } from './make-study';
import { packed } from './packing';
import type { Samples } from './samples';

const slideWith = (body: string, field = ''): string =>
  `---\nversion: 2\ntitle: Week 10\n${field}---\n\n## slide: Quorums\n\n${body}\n`;

/** Packs each kind of source. `folder` must have the files of runs, study, course and saved pages. */
export async function makePacks(
  folder: string,
  savedPages: readonly Samples['html-files'][],
): Promise<readonly Samples['packs'][]> {
  const { save } = recorderIn(folder);
  const linkOf = (kind: string): string => {
    const read = readHtmlFile(savedPages.find(({ name }) => name === `saved ${kind}`)?.html ?? '');
    assert(read.ok, `the page has saved a ${kind}`);
    return `https://pages.test/ensemble/${read.content.link}`;
  };
  const samples: Samples['packs'][] = [];
  const pack = async (source: string, { input = '', status = 0, isTypedRun = false } = {}): Promise<void> => {
    const call = { args: ['pack', ...source.split(' '), '--output', 'OUTPUT'], ...(input ? { input } : {}) };
    const seen = await packed(call, folder);
    assert(seen.status === status, `pack ${source} ends with ${status}`);
    // Such a run names no revision, so its steps are those of the engine of the day.
    const lasting = ['facts', 'protocol', 'variant', 'leader', 'servers', 'processes', 'name', 'status'];
    const contents = isTypedRun ? JSON.parse(JSON.stringify(seen.contents, lasting)) : seen.contents;
    samples.push({ ...call, seen: { status, contents } });
  };
  writeFileSync(join(folder, 'files/pixel.png'), Buffer.from(pixel.replace(/^.*,/, ''), 'base64'));
  const pdf = fileId(readFileSync(join(folder, 'files/slides.pdf')));
  const sources = [
    'figure-8 --language zh-CN',
    linkOf('run'),
    linkOf('lesson'),
    save('lecture-link.txt', linkOf('lecture with a picture')),
    save('homework-link.txt', linkOf('homework')),
    'files/paxos.trace.json',
    'files/paxos.events.jsonl',
    save('beside-picture.markdown', slideWith('![Two quorums](pixel.png)')),
    save('beside-pdf.md', slideWith('~~~stage\npage 2\n~~~', `pdf: ${pdf}\n`)),
    ...Object.keys(hiddenDecks),
    zippedLecture,
    goalFiles[0],
    voteFiles[0],
    classFiles[0],
    savedPage,
  ];
  for (const source of sources) await pack(source);
  await pack('-', { input: slideWith('They overlap. 有交集。') });
  const unmet = save('unmet.txt', '---\nservers: 3\n---\nrun settled\nexpect leader S1\n');
  for (const source of ['main-two-phase', unmet]) await pack(source, { isTypedRun: true });
  for (const source of ['no-such-source', '#run=1.AAAA']) await pack(source, { status: 2 });
  return samples;
}
