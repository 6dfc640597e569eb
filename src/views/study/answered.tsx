import { type JSX, type ReactNode, useMemo, useReducer } from 'react';
import { useWords } from '../../i18n/use-words';
import type { ProtocolEntry } from '../../kernel/entry';
import type { AnyTrace } from '../../player/contract';
import { PlayerContext } from '../../player/use-player';
import type { Exercise, Prompt } from '../../study/exercise';
import type { Given } from '../../study/round';
import { answerText } from '../../study/sheet';
import { StoryStage } from '../story/stage/story-stage';
import { Chevron } from '../story/talk/chevron';
import { useScene } from '../story/use-story';
import { Headline } from './headline';
import { watch } from './study-actions';
import { TwoRuns } from './two-runs';
import { useKeys } from './use-keys';
import { usePlayed } from './use-run';
import { useSay, useSpeech, useStudy } from './use-study';
import { verdictOf } from './verdict';

interface AnsweredProps {
  readonly exercise: Exercise;
  readonly given: Given;
  /** Shown in the place of the time line. */
  readonly children: ReactNode;
}

/** What is true and why, and the run that proves it. After a wrong answer, the run by the user's rule stands next to it. */
export function Answered({ exercise, given, children }: AnsweredProps): JSX.Element {
  const say = useSay();
  const { claim, reason, remark } = verdictOf(exercise, given, useSpeech());
  const { entry, kind, prompts } = exercise;
  const [mine = null] = given;
  const [first] = prompts;
  const wrong = useMemo(
    () =>
      mine === null || kind === 'server' || kind === 'goal' || first.accepts(mine) ? null : exercise.wrongRun(mine),
    [exercise, kind, first, mine],
  );
  const own = useMemo(() => (mine === null ? null : (first.runOf?.(mine) ?? null)), [first, mine]);
  const trace = own ?? exercise.whole;
  // The user has just watched their own run, and each decision.
  const steps = own?.steps.length ?? (prompts.at(-1) ?? first).past.steps.length;
  return (
    <>
      {wrong === null && (
        <Proof
          {...{ entry, trace, steps, remark }}
          title={say(exercise.title)}
          question={`${say(first.asks)} ${say(first.hint)}`}
          asked={first.past.steps.length}
        />
      )}
      <Headline claim={claim} reason={reason} />
      {wrong !== null && (
        <TwoRuns exercise={exercise} wrong={wrong} isYours={(given[1] ?? wrong.name) === wrong.name} />
      )}
      <div className="study-band">{children}</div>
    </>
  );
}

interface ProofProps {
  readonly entry: ProtocolEntry;
  readonly trace: AnyTrace;
  /** It plays from here. The page opens it at the question. */
  readonly steps: number;
  readonly asked: number;
  readonly title: string;
  readonly remark: string;
  /** The user can read it again, to find their mistake. */
  readonly question: string;
}

/** The sentences flash by, but the user can open the run and read them. */
const seconds = 7;

function Proof(props: ProofProps): JSX.Element {
  return (
    <PlayerContext value={usePlayed(props.entry, props.trace, props.steps, seconds)}>
      <Playing {...props} />
    </PlayerContext>
  );
}

function Playing({ trace, asked, title, remark, question }: ProofProps): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const scene = useScene();
  const [isAsked, toggle] = useReducer((is) => !is, false);
  useKeys();
  return (
    <>
      <div className="study-stage">
        <StoryStage />
      </div>
      <div className="study-row">
        <p className="study-caption" data-testid="study-remark" data-remark={(remark !== '' && !isAsked) || undefined}>
          {isAsked ? question : remark || (scene && t('study.replay', { says: t(scene.claim.says) }))}
        </p>
        <button type="button" className="study-link" aria-pressed={isAsked} onClick={toggle}>
          {t('study.questionAgain')}
        </button>
        <button
          type="button"
          className="study-link"
          data-testid="study-watch"
          onClick={() => watch(study, trace, asked, title)}
        >
          {t('study.watch')} <Chevron />
        </button>
      </div>
    </>
  );
}

interface DecidedProps {
  readonly exercise: Exercise;
  readonly prompt: Prompt;
  readonly mine: string | null;
  readonly children: ReactNode;
}

/** The machine's grade for one decision of the user, with the rule and the step that the real server has made. */
export function Decided({ exercise, prompt, mine, children }: DecidedProps): JSX.Element {
  const t = useWords();
  const say = useSay();
  const says = answerText(prompt, prompt.answer, useSpeech());
  const claim =
    mine === null ? says : t(prompt.accepts(mine) ? 'study.verdict.right' : 'study.verdict.decided', { says });
  const trace = prompt.after ?? prompt.past;
  return (
    <>
      <PlayerContext value={usePlayed(exercise.entry, trace, trace.steps.length, seconds)}>
        <div className="study-stage">
          <StoryStage />
        </div>
      </PlayerContext>
      <Headline claim={claim} reason={say(prompt.because ?? [])} />
      <div className="study-band">
        <section className="study-explain">
          <h2>{t('study.realServer')}</h2>
          <p className="study-interviewer">{say(prompt.happened ?? []) || says}</p>
        </section>
        {children}
      </div>
    </>
  );
}
