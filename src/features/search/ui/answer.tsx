import { type JSX, useEffect } from 'react';
import type { Explainer, Finding, Question } from '../../../engine/contract/describe';
import type { Tally } from '../../../engine/contract/story';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { usePageStore } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';
import { askedClaim, openQuestion, stopAsking } from '../../../ui/caption/asking';
import { Caption } from '../../../ui/caption/caption';
import { RowButton } from '../../../ui/caption/next-question';
import { QuorumRow } from '../../../ui/caption/quorum-row';
import { Says } from '../../../ui/caption/says';
import { SpokenClaim } from '../../../ui/caption/spoken-claim';
import { useStoryMeasures } from '../../../ui/layout/use-story';
import { sayingOf } from '../../../ui/stage/saying';
import { bestQuestion, lastReason } from './run-questions';
import './answer.css';

interface AnswerProps {
  readonly asked: Question;
  readonly explainer: Explainer<ProtocolTypes>;
}

/** The question replaces the name of the run, and its answer replaces the claim. */
export function Answer({ asked, explainer }: AnswerProps): JSX.Element {
  const t = useWords();
  const measures = useStoryMeasures();
  const page = usePageStore();
  const trace = usePlayer(currentTrace);
  // Its own time is that of its last step. The playhead can be later.
  const world = { ...usePlayer(worldAtPlayhead), now: usePlayer(({ playhead }) => playhead) };
  const { portrait, story } = usePlayer((state) => state.entry);
  const tallies = story.tallies(world);
  const best = asked === openQuestion ? bestQuestion(explainer, trace, world, askedClaim(), tallies) : asked;
  const findings = best === null ? [] : explainer.answer(trace, world, best);
  const said = findings.filter(({ isTitle }) => !isTitle).map(({ sentence }) => sentence);
  const sentences = best === null ? lastReason(portrait, trace, world) : said;
  const question = t((best ?? asked).asked);
  const [claim = t('why.nothing'), reason = '', ...others] = sentences.map((sentence) => t(sentence));
  const because = [reason, ...others].join('\n');
  const tally = countedIn(findings, tallies);
  const [quorum] = tally?.quorums ?? [];
  // The tally shows what a majority is, and its key says it.
  const known = quorum && t('story.majority', { of: quorum.have.length + quorum.missing.length, need: quorum.need });
  const rest = others.filter((text) => text !== known);
  useEffect(() => {
    page.setState({ answer: { trace, question, now: { says: claim, because } } });
    return () => page.setState({ answer: null });
  }, [page, trace, question, claim, because]);
  return (
    <>
      <Caption>
        <button
          type="button"
          className="story-question"
          title={t('story.back')}
          onClick={stopAsking}
          data-testid="asked"
        >
          {question}
          <span aria-hidden="true">✕</span>
        </button>
      </Caption>
      <Says saying={sayingOf(claim, reason, measures)} />
      <QuorumRow
        // A phone and a projector have no room for both.
        tally={['projector', 'phone'].includes(measures.kind) && rest.length > 0 ? null : tally}
        next={<RowButton text={t('story.back')} name="back" onClick={stopAsking} />}
        answer={rest.join(' ')}
        reason={reason}
      />
      <SpokenClaim text={claim} reason={[reason, ...rest].join(' ')} />
    </>
  );
}

/** The tally that an answer is about: one of its findings has the same count of the same thing. */
const countedIn = (findings: readonly Finding[], tallies: readonly Tally[]): Tally | null =>
  tallies.find(({ of, quorums: [quorum] }) =>
    findings.some(
      ({ count, sentence: { values } }) =>
        count?.have === quorum?.have.filter(({ coming }) => !coming).length &&
        Object.entries(of.values).every(([key, value]) => values[key] === value),
    ),
  ) ?? null;
