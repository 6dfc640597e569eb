import { use, useMemo, useState } from 'react';
import { booted, type Impossibility, judgeEnd, originTopics, type Topic } from '../../../engine/contract/answers';
import { rewind } from '../../../engine/kernel/run';
import { currentTrace } from '../../../engine/runs/selectors';
import { usePresenting } from '../../../state/page/talk/presenting';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import { useKeys } from '../../keys/use-keys';
import { useLoaded } from '../../late/use-loaded';
import { IsAsking } from '../../stage/ring';
import { useAnswersRequest } from './request';

export interface ShownAnswers {
  readonly topics: readonly Topic[];
  readonly topic: Topic;
  readonly impossibility: Impossibility | undefined;
  choose(key: string): void;
}

export interface Answering {
  /** A question that is open must not offer its answer. */
  readonly isOffered: boolean;
  readonly isOpen: boolean;
  readonly hasFailed: boolean;
  readonly shown: ShownAnswers | null;
  toggle(): void;
}

/** A question keeps its key while the run goes on. */
export const keyOf = ({ question }: Topic): string => JSON.stringify(question);

/** The answers for the moment at the playhead. Nothing loads and nothing is computed until the user asks. */
export function useAnswers(): Answering {
  const load = usePlayer((state) => (currentTrace(state).setup.code ? null : state.entry.answers)) ?? null;
  const isOffered = !use(IsAsking) && load !== null;
  const [isWanted, setWanted] = useState(false);
  useAnswersRequest(setWanted);
  const [chosen, choose] = useState('');
  const isOpen = isOffered && isWanted;
  // In a talk, Escape would otherwise end the presentation. The black screen and the verbs of a card close first.
  const isProjected = usePresenting(({ isOn, isBlank }) => isOn && !isBlank);
  const hasVerbs = usePlayer(({ selection }) => selection?.type === 'process');
  useKeys('presentation', isOpen && isProjected && !hasVerbs ? { Escape: () => setWanted(false) } : {});
  const { data: answers, hasFailed } = useLoaded(isOpen ? load : null);
  const trace = useThrottledPlayer((state) => answers && currentTrace(state));
  const step = useThrottledPlayer((state) => (answers === null ? 0 : state.step));
  const found = useMemo(() => {
    if (answers === null || trace === null) return null;
    const past = booted(rewind(trace, step));
    const { impossible, origin } = judgeEnd(answers, past);
    return { topics: [...answers.ask(past.head.world).topics, ...originTopics(origin)], impossibility: impossible[0] };
  }, [answers, trace, step]);
  const topic = found?.topics.find((each) => keyOf(each) === chosen) ?? found?.topics[0];
  const shown = found && topic ? { ...found, topic, choose } : null;
  return { isOffered, isOpen, hasFailed, shown, toggle: () => setWanted(!isWanted) };
}
