import { currentTrace } from '../../../../engine/runs/selectors';
import { otherSide } from '../../../../engine/runs/two-runs';
import { factsOfView } from '../../../../engine/story/view-facts';
import type { StepRange } from '../../../../engine/trace-formats/step-range';
import { momentsIn } from '../../../../state/page/compare/lock-step';
import { toldRun } from '../../../../state/player/story/told-run';
import { offeredViews, views } from '../../../../ui/band/views';
import fontFile from '../../../../ui/fonts/source-sans-3.woff2?url';
import type { PrintedView } from '../../../../ui/layout/printed-view';
import type { Easel } from '../../pictures/easel';
import type { StageLook, StagePart } from '../../pictures/stage-svg';
import type { Work } from '../../pictures/work';
import type { PictureKind } from './kinds';
import type { Made, Source } from './make-file';
import { type ExportSettings, figureName, hasBlanks, hasRange, widths } from './settings';

export interface PictureWish {
  readonly settings: ExportSettings;
  readonly source: Source;
  readonly range: StepRange;
  /** File names without their extension. `stem` also contains the steps. */
  readonly base: string;
  readonly stem: string;
}

export const fileOf = (name: string, parts: readonly BlobPart[], type: string): Made => ({
  name,
  blob: new Blob([...parts], { type }),
});

/** A PNG must stay sharp on a slide and on paper. A coarse picture is enough to find its edges. */
const scales = { png: 2, cropping: 0.5 };

interface Tools {
  readonly pictures: typeof import('../../pictures');
  readonly easel: Easel;
  readonly look: StageLook & { readonly font: string | null };
  readonly work: Work;
  /** The view below the stage. */
  viewFor(part: Pick<StagePart, 'entry'>): Promise<PrintedView | undefined>;
}

export async function makePicture(kind: PictureKind, wish: PictureWish, work: Work): Promise<Made> {
  const { settings, source } = wish;
  const { state, t } = source;
  const pictures = await import('../../pictures');
  const isStill = kind === 'svg' || kind === 'png';
  const viewFor = async ({ entry }: Pick<StagePart, 'entry'>): Promise<PrintedView | undefined> => {
    const view = offeredViews(entry).find((name) => name === settings.view) ?? entry.mainView;
    const onScreen = isStill ? () => state : undefined;
    return view && views[view].loadPrinted({ entry, language: state.language, onScreen });
  };
  const look = { theme: settings.theme, width: settings.width, t, font: await fontText() };
  const easel = pictures.openEasel(document);
  const tools = { pictures, easel, look, work, viewFor };
  try {
    if (isStill) return await makeStill(kind, wish, tools);
    return await (kind === 'animation' ? makeAnimation : makeHandout)(wish, tools);
  } finally {
    easel.close();
  }
}

async function makeStill(
  kind: 'svg' | 'png',
  { settings, source, range, base, stem }: PictureWish,
  { pictures, easel, look, work, viewFor }: Tools,
): Promise<Made> {
  const { state, t } = source;
  const drawn = async (name: string, svg: string): Promise<Made> =>
    kind === 'svg'
      ? fileOf(`${name}.svg`, [svg], 'image/svg+xml')
      : { name: `${name}.png`, blob: await pictures.rasterOf(document, scales.png).png(svg) };
  const { figure } = settings;
  const isBlank = hasBlanks(figure) && settings.isBlank;
  const name = hasRange(figure) ? stem : `${base}.step-${state.step + 1}`;
  if (figure === 'screen') {
    const paint = pictures.stagePainter(
      partOf(state),
      { ...look, width: widths[0], View: await viewFor(state) },
      easel,
    );
    return drawn(name, paint(state.playhead));
  }
  const drawings = await pictures.figureOf(state, { figure, range, isBlank, t }, work.signal);
  if (typeof drawings === 'string') return refusal(drawings, range);
  const { pixels } = pictures.rasterOf(document, scales.cropping);
  const svg = await pictures.figureFile(drawings, { ...look, title: figureName(figure, t) }, { easel, pixels });
  return drawn(`${name}.${figure}${isBlank ? '.blank' : ''}`, svg);
}

async function makeAnimation(
  { settings, source: { state }, range, stem }: PictureWish,
  { pictures, easel, look, work, viewFor }: Tools,
): Promise<Made> {
  const made = await pictures.animate(
    partOf(state),
    range,
    { ...look, speed: settings.speed, View: await viewFor(state) },
    { easel, document },
    work,
  );
  const values = { frames: made.frames, seconds: Math.round(made.seconds) };
  return { name: `${stem}.gif`, blob: made.blob, said: [{ id: 'export.said.frames', values }] };
}

async function makeHandout(
  { settings, source, range, stem }: PictureWish,
  { pictures, easel, look, work, viewFor }: Tools,
): Promise<Made> {
  const { t } = source;
  const about = await aboutHandout(source, pictures);
  const printed = new Map<StagePart['entry'], PrintedView>();
  for (const part of [about, ...about.others]) {
    const View = await viewFor(part);
    if (View) printed.set(part.entry, View);
  }
  const input = { ...about, font: look.font, range, views: printed };
  const { pair } = source.where;
  const isAboutRule = pair && momentsIn(pair).length > 0 && settings.range === 'whole';
  const runs = isAboutRule ? pair.runs.map((run) => wholeOf(run.getState())) : [input];
  const diagrams = await Promise.all(
    (factsOfView(settings.view).hasChapterDiagrams ? runs : []).map((run) =>
      pictures.chapterDiagrams({ ...run, t }, easel, work.signal),
    ),
  );
  if (!diagrams.every((each) => each !== null)) return refusal('tooLong', range);
  const parts = isAboutRule
    ? pictures.ruleHandout(pair, input, easel, diagrams)
    : await pictures.handout({ ...input, diagrams: diagrams[0] }, easel, work);
  return fileOf(`${stem}.handout.html`, parts, 'text/html');
}

const refusal = (reason: 'tooLong' | 'noMessages', { from, to }: StepRange): Made => ({
  problem: { id: `export.problem.${reason}`, values: { from: from + 1, to: to + 1 } },
});

const partOf = (state: Source['state']): StagePart => ({
  ...{ run: toldRun(state), trace: currentTrace(state), entry: state.entry, title: state.title },
});

const wholeOf = (state: Source['state']): StagePart & { readonly range: StepRange } => ({
  ...partOf(state),
  range: { from: 0, to: currentTrace(state).steps.length - 1 },
});

async function aboutHandout({ t, ...source }: Source, pictures: typeof import('../../pictures')) {
  const state = pictures.onPaper(source.state);
  const made = await source.link();
  const link = made.ok ? made.link : null;
  const typed = made.ok && made.isShipped ? pictures.typedLink(state, made.link.replace(/#.*/s, '')) : null;
  const { pair } = source.where;
  const beside = pictures.runBeside(state, pair?.runs[otherSide(pair.side)].getState(), t);
  const others = [...beside, ...pictures.sequelsOf(source.where), ...pictures.otherBranches(state, t)];
  const { title, summary: text } = pictures.headingOf(state, t);
  // Under the question of the scenario, the acts alone would read as its answer.
  const summary = text === state.summary ? text : t('export.handout.changed', { text });
  return { ...partOf(state), title, summary, link, typed, others, language: state.language, t };
}

/** The font as a data URL. Without it, a picture has another font, but is still complete. */
async function fontText(): Promise<string | null> {
  try {
    const file = await (await fetch(fontFile)).blob();
    return await new Promise((resolve, reject) => {
      const reader = new FileReader();
      reader.onload = () => resolve(String(reader.result));
      reader.onerror = reject;
      reader.readAsDataURL(file);
    });
  } catch {
    return null;
  }
}
