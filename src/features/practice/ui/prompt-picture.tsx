import type { JSX } from 'react';
import { JudgedHistory } from '../../../ui/history/judged-history';
import { useStoryMeasures } from '../../../ui/layout/use-story';
import { IsAsking } from '../../../ui/stage/ring';
import { LogsPicture } from '../../../ui/views/logs/log-table';
import type { Prompt } from '../model/exercise';
import { ExerciseStage } from './exercise-frame';

interface PromptPictureProps {
  readonly prompt: Prompt;
  readonly isAnswered: boolean;
}

/** The stage, or the logs or the history that a question has in its place. */
export function PromptPicture({ prompt: { figure }, isAnswered }: PromptPictureProps): JSX.Element {
  const { kind } = useStoryMeasures();
  if (figure === undefined) return <ExerciseStage />;
  return (
    <div className="study-figure" data-figure={figure.type}>
      {figure.type === 'logs' ? (
        // The question explains its own answer, so the table offers none.
        <IsAsking value>
          <LogsPicture />
        </IsAsking>
      ) : (
        <JudgedHistory text={figure.text} room={kind === 'phone' ? 160 : 620} isSealed={!isAnswered} />
      )}
      {/* A phone can show only a part of the bars at once. */}
      {figure.type === 'history' && kind === 'phone' && (
        <ol>
          {figure.text.split('\n').map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ol>
      )}
    </div>
  );
}
