import type { JSX } from 'react';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { useWords } from '../../../engine/i18n/use-words';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { PageProvider } from '../../../state/page/use-page';
import { useRun } from '../../../state/player/use-player';
import { MainView } from '../../../ui/band/main-view';
import { Frame } from '../../../ui/layout/frame';
import { useLayoutOf } from '../../../ui/layout/use-layout';
import { useStoryMeasures } from '../../../ui/layout/use-story';
import { describeCard } from '../../../ui/stage/describe-card';
import { RulesOffBanner, useBanner } from '../../../ui/stage/rules-off';
import { sizes as allSizes } from '../../../ui/stage/sizes';
import { StillCards } from '../../../ui/stage/still-cards';
import { useRow } from '../../../ui/stage/use-row';
import type { Exercise, WrongRun } from '../model/exercise';
import { watch } from './study-actions';
import { usePlayed } from './use-run';
import { useSay, useStudy } from './use-study';

interface TwoRunsProps {
  readonly exercise: Exercise;
  readonly wrong: WrongRun;
  /** False if the user has given another reason. Then the rule only leads to the same answer. */
  readonly isYours: boolean;
}

/** The real run above the run by the user's rule. Both play from the question to the point where they differ. */
export function TwoRuns({ exercise, wrong, isYours }: TwoRunsProps): JSX.Element {
  const t = useWords();
  const say = useSay();
  const { kind } = useStoryMeasures();
  const { entry, whole, prompts } = exercise;
  const real = { name: t('study.real'), rule: say(wrong.realRule), result: say(exercise.says) };
  const yours = { name: t(isYours ? 'study.yours' : 'study.needed'), rule: say(wrong.rule), result: say(wrong.lost) };
  return (
    <div
      className="study-two"
      data-testid="study-two"
      data-columns={(entry.mainView !== undefined && kind !== 'phone') || undefined}
    >
      <Run {...real} view={exercise.view} entry={entry} trace={whole} steps={prompts[0].past.steps.length} />
      <Run {...yours} view={exercise.view} entry={entry} trace={wrong.trace} steps={wrong.asked + 1} />
    </div>
  );
}

interface RunProps extends Pick<Exercise, 'view'> {
  readonly name: string;
  readonly rule: string;
  readonly result: string;
  readonly entry: ProtocolEntry;
  readonly trace: AnyTrace;
  readonly steps: number;
}

const seconds = 4;
/** Shares of the page's width: between the rule and the result, and as one of two columns. */
const [rowShare, columnShare] = [0.6, 0.45];
const aboveCards = 12;

function Run({ name, rule, result, entry, trace, steps, view }: RunProps): JSX.Element {
  const study = useStudy();
  const words = useWords();
  const page = useStoryMeasures();
  const played = usePlayed(entry, trace, steps, seconds);
  const world = useRun(played.getState().first, worldAtPlayhead);
  const mainView = entry.mainView !== undefined;
  const kind = page.kind === 'phone' ? 'phone' : 'compact';
  const box =
    kind === 'phone'
      ? { width: page.width, margin: page.margin }
      : { width: page.width * (mainView ? columnShare : rowShare), margin: 2 };
  const banner = useBanner({ portrait: entry.portrait, setup: trace.setup }, { ...page, ...box, kind });
  const layout = useLayoutOf({
    box: { ...box, top: banner.height + aboveCards },
    kind,
    parts: { cards: 'whole', mainView },
  });
  const measures = layout.stage;
  const sizes = allSizes[measures.kind];
  const places = world.processes.map((process) => entry.story.place(process, world));
  const row = useRow(world, places, noLanes, measures);
  const label = places.map((place, i) => describeCard(nameIn(world, row.boxes[i]?.id ?? 0), place, words)).join(' ');
  return (
    <section>
      <header>
        <button
          type="button"
          className="text-link"
          onClick={() => watch(study, trace, steps, `${name}: ${rule}`, view)}
        >
          {name}
        </button>
        <p>{rule}</p>
      </header>
      <div className="study-two-picture" style={{ width: `calc(${box.width} * var(--u))` }}>
        <Frame layout={layout} isInFlow>
          <svg
            className="story-stage"
            viewBox={`0 0 ${measures.width} ${measures.height}`}
            role="img"
            aria-label={`${banner.text} ${label}`.trim()}
          >
            <RulesOffBanner banner={banner} top={0} />
            <StillCards story={entry.story} {...{ world, row, places, sizes, trace }} now={world.now} lanes={noLanes} />
          </svg>
          <PageProvider page={played}>
            <MainView />
          </PageProvider>
        </Frame>
      </div>
      <strong>{result}</strong>
    </section>
  );
}

const noLanes = [] as const;
