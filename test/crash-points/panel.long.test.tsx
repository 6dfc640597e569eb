import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { panelContent } from '../../src/ui/band/crash-points/panel-content';
import { PrintedPanel } from '../../src/ui/band/crash-points/printed-panel';
import { tableLayout } from '../../src/ui/band/crash-points/table-layout';
import { crashSheetOf, idleCluster, kinds } from './clusters';

const contentOf = async (player, showsAll = false, language = 'en') =>
  panelContent(await crashSheetOf(player.getState()), showsAll, createTranslator(language));

async function figureTexts(player, ids) {
  const whole = await crashSheetOf(player.getState());
  const sheet = { ...whole, rows: whole.rows.filter(({ point }) => ids?.includes(point.id) ?? true) };
  return renderToStaticMarkup(<PrintedPanel sheet={sheet} showsAll width={1400} height={360} />).match(/(?<=>)[^<]+/g);
}

describe('the panel of crash points', () => {
  it('hides an outcome and the colour of the strip until the user has watched, or asks', async () => {
    const player = idleCluster('twoPhase');
    const ids = ['one-asked', 'all-voted', 'commit-logged', 'commit-to-one'];
    const shown = async (showsAll) =>
      (await contentOf(player, showsAll)).points
        .filter(({ id }) => ids.includes(id))
        .map(({ status, outcome, isDecided }) => `${outcome?.after.text ?? status}${isDecided ? '!' : ''}`);
    await player.getState().playPoint('all-voted');
    expect(await shown(false)).toEqual(['guess', 'pending', 'guess', 'guess']);
    player.getState().toEnd();
    expect(await shown(false)).toEqual(['guess', 'aborted', 'guess', 'guess']);
    expect(await shown(true)).toEqual(['aborted', 'aborted', 'committed!', 'committed!']);
  });

  it('offers another try only for an outcome that varies', async () => {
    const { points } = await contentOf(idleCluster('raft', { size: 5 }), true);
    expect(points.map(({ canRetry }) => canRetry)).toEqual([false, true, false, false]);
    expect(points.map(({ outcome }) => outcome.summary.text.endsWith('this time'))).toEqual([
      false,
      true,
      false,
      false,
    ]);
  });

  it.each([
    ['zookeeper', 4, ''],
    ['service', 4, ''],
    ['raft', 4, ''],
    ['multi', 4, ''],
    ['zookeeper', 5, 'crash S1; run settled'],
    ['paxos', 3, 'crash A3'],
  ])(
    'offers no other try in %s of size %i after "%s", because each quorum has the write',
    async (kind, size, commands) => {
      const { points } = await contentOf(idleCluster(kind, { size, commands }), true);
      const { canRetry, outcome } = points.find(({ id }) => id.startsWith('one-'));
      expect([canRetry, outcome.after.text]).toEqual([false, expect.stringMatching(/^took effect$/)]);
    },
  );

  it('says that 3PC commits if all have PreCommit, and blames the rule for the restart', async () => {
    const { points } = await contentOf(idleCluster('book'), true);
    const { summary, after } = points.find(({ id }) => id === 'precommit-to-all').outcome;
    expect([summary.text, after.text]).toEqual(['committed', 'C aborts (our rule)']);
  });

  it.each([
    ['twoPhase', '', /^$/],
    ['zookeeper', '', /^Power cut: the outage/],
    ['book', '', /network cut/],
    ['twoPhase', 'C transfer 10 from P1; run settled; crash C', /earlier request/],
  ])('says what is unusual in %s after "%s"', async (kind, commands, note) => {
    expect((await contentOf(idleCluster(kind, { commands }))).note).toMatch(note);
  });

  it('names three participants, and counts more', async () => {
    expect(await figureTexts(idleCluster('twoPhase'))).toEqual(expect.arrayContaining(['P1', 'P2', 'P3']));
    const ofFour = await figureTexts(idleCluster('twoPhase', { size: 4 }), ['commit-to-one']);
    expect(ofFour).not.toContain('P1');
    expect(ofFour.slice(-3)).toEqual(['1 committed', '3 blocked', 'committed']);
  });

  it.each(kinds)('has all texts for %s, and fits the band of an exported picture', async (kind) => {
    const player = idleCluster(kind, { size: 5 });
    for (const language of languages) {
      const content = await contentOf(player, true, language);
      expect(JSON.stringify(content)).not.toMatch(/crash-points\.|story\./);
      expect(tableLayout(content, { width: 1200, height: 228 }, { least: 14, most: 18 }).spare).toBeGreaterThan(0);
    }
  });
});
