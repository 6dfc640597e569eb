import { type JSX, useEffect, useMemo } from 'react';
import { whyRefused } from '../../../engine/checker/why-refused';
import { askSentence, rulesText } from '../../../engine/findings/check-words';
import { foundId } from '../../../engine/findings/found-id';
import type { Inquiry } from '../../../engine/findings/inquiry';
import { inquiryAbout, modelsWith, planned, subjectOf, suitsRule, whyNot } from '../../../engine/findings/plan';
import { ruleRows } from '../../../engine/findings/rule-rows';
import { bugsText } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import { firstCluster } from '../../../engine/runs/before-joins';
import { currentTrace } from '../../../engine/runs/selectors';
import { checkDialogs, checkRoute, goalDialog, openInquiry } from '../../../state/page/checking';
import type { OverviewId } from '../../../state/page/contract';
import { presenting } from '../../../state/page/talk/presenting';
import { usePage, usePageStore } from '../../../state/page/use-page';
import type { PlayerState } from '../../../state/player/contract';
import { usePlayerStore } from '../../../state/player/use-player';
import { Link } from './actions';
import { Answer } from './answer';
import { BoundsFields, commonBounds } from './bounds-fields';
import type { Checker } from './checker-ports';
import { chosenProtocol, keepProtocol, useKeptProtocol, withChosenVariant } from './chosen-protocol';
import { FormAndAnswer } from './form-and-answer';
import { NoModel } from './no-model';
import { ProtocolChoice } from './protocol-choice';
import { GoalChoice, RuleChoice } from './question-fields';

interface InquiryViewProps {
  readonly dialog: OverviewId;
  readonly checker: Checker;
}

/** One question, its bounds and its answer. */
export function InquiryView({ dialog, checker }: InquiryViewProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const page = usePageStore();
  const [inquiry, setInquiry] = useInquiry(dialog, () => firstInquiry(dialog, checker, player.getState()));
  const { protocol, goal, rule, own } = inquiry;
  useKeptProtocol(protocol, inquiry.variant);
  useKeptScroll(inquiry);
  const subject = useMemo(() => subjectOf(checker, protocol), [checker, protocol]);
  const { entries } = checker.registry;
  const entry = entries.find((each) => each.protocol.id === protocol);
  const plan = useMemo(() => subject && planned(subject, inquiry), [subject, inquiry]);
  const isSuited = useMemo(() => plan !== null && suitsRule(plan, inquiry), [plan, inquiry]);
  const change = (changes: Partial<Inquiry>): void => setInquiry({ ...inquiry, ...changes });
  const having = modelsWith(goal, checker.models);
  const choose = (id: string): void =>
    setInquiry({ ...inquiryAbout(goal, usersCluster(player.getState()), having, id), bounds: commonBounds(inquiry) });
  const showRules = (id: string): void => {
    keepProtocol(player.getState(), id);
    page.getState().navigate(checkRoute(checkDialogs.rules));
  };
  const sought = plan?.question?.goal ?? goal;
  const isAboutRule = rule !== null && goal === null;
  const reason = subject && whyNot(subject.model, rule);
  const refusal = subject && own && whyRefused(subject.model, currentTrace(player.getState()).head.world);
  const asked = plan?.setup ? plan.rulesAsked : rule === null ? [] : [rule];
  const off = inquiry.hasAllRules ? [] : asked;
  const code = plan?.setup?.code;
  const headline = (): string => {
    if (isAboutRule && off.length > 0)
      return (off.length === 1 && entry && bugsText(entry, off, t)) || t('check.show.rule');
    return t(isAboutRule && sought === null ? 'check.show.rulesOn' : askSentence(sought));
  };
  const isRefused = Boolean(refusal && plan?.isOwn);
  const fields = (
    <>
      <ProtocolChoice
        entries={entries.filter(
          (each) => each === entry || having.some((model) => model.protocol.id === each.protocol.id),
        )}
        chosen={protocol}
        choose={isAboutRule && dialog !== checkDialogs.cluster ? showRules : choose}
      />
      {plan && <GoalChoice subject={plan} inquiry={inquiry} />}
      {plan && <RuleChoice subject={plan} inquiry={inquiry} off={off} change={change} />}
      {plan && !isRefused && <BoundsFields plan={plan} inquiry={inquiry} change={change} />}
    </>
  );
  return (
    <>
      <h1 tabIndex={-1}>{headline()}</h1>
      {entry && (plan !== null || asked.length > 0) && (
        <p className="checker-reason" data-testid="rules-off">
          {asked.length === 0 && `${t('check.about.goal')} `}
          {code ? t('own-rule.banner', { rule: code.rule }) : t('check.ruleOff', { count: off.length })}{' '}
          <strong>{rulesText(entry, off, t)}</strong> {isSuited && `${t('check.ownBounds')} `}
          {plan !== null && asked.length > 0 && (
            <Link
              id={{ id: off.length > 0 ? 'check.to.rulesOn' : 'check.to.rulesOff', values: { count: asked.length } }}
              act={() => change({ hasAllRules: off.length > 0 })}
            />
          )}
        </p>
      )}
      {reason !== null && <p className="checker-reason">{t(reason)}</p>}
      {refusal && (
        <p className="checker-reason">
          <strong>{t(refusal)}</strong>
        </p>
      )}
      <FormAndAnswer fields={fields}>
        {plan === null ? (
          entry && (
            <NoModel
              {...{ entry, checker, rule }}
              choose={(plain) => setInquiry({ protocol: plain, own: null, goal, rule: null })}
            />
          )
        ) : isRefused ? (
          <p className="checker-reason">
            <Link id="check.to.small" act={() => change({ isOwn: false })} />
          </p>
        ) : (
          <Answer
            {...{ plan, checker }}
            ask={(next) => openInquiry(page, { ...inquiry, goal: next })}
            bound={(changes) => change({ bounds: { ...inquiry.bounds, ...changes } })}
          >
            <Link id="check.to.rule" act={() => setInquiry({ protocol, goal: null, own, rule: off[0] ?? null })} />
          </Answer>
        )}
      </FormAndAnswer>
    </>
  );
}

/** The question belongs to the route, so that Back and the way back from a run return to it. */
function useInquiry(id: OverviewId, usual: () => Inquiry): readonly [Inquiry, (inquiry: Inquiry) => void] {
  const page = usePageStore();
  const asked = usePage(({ where: { route } }) => (route.screen === 'check' && route.id === id ? route.inquiry : null));
  // biome-ignore lint/correctness/useExhaustiveDependencies: each view keeps the question with which it has opened
  const first = useMemo(() => asked ?? usual(), [id]);
  useEffect(() => {
    const { where, navigate } = page.getState();
    const { route, dialog } = where;
    if (asked === null && route.screen === 'check' && route.id === id)
      navigate({ ...route, inquiry: first }, { dialog });
  }, [page, id, asked, first]);
  return [asked ?? first, (inquiry) => page.getState().navigate({ screen: 'check', id, inquiry })];
}

const scrolled = new WeakMap<Inquiry, number>();

/** A reader who returns from a run goes on where they were. A talk returns to the headline. */
function useKeptScroll(inquiry: Inquiry): void {
  useEffect(() => {
    const cover = document.querySelector('.cover');
    const top = presenting.get().isOn ? 0 : scrolled.get(inquiry);
    // The dialog opens only after this effect.
    const frame = requestAnimationFrame(() => top && cover?.scrollTo({ top }));
    const keep = (): void => void scrolled.set(inquiry, cover?.scrollTop ?? 0);
    cover?.addEventListener('scroll', keep);
    return () => {
      cancelAnimationFrame(frame);
      cover?.removeEventListener('scroll', keep);
    };
  }, [inquiry]);
}

function firstInquiry(dialog: OverviewId, { models }: Checker, state: PlayerState): Inquiry {
  const bug = ruleRows(models).find(({ id }) => id === dialog);
  if (bug) return { protocol: bug.protocol, own: null, goal: null, rule: bug.rule };
  const own = firstCluster(state).setup;
  if (dialog === checkDialogs.rule) return { protocol: own.protocol, own, goal: null, rule: own.rulesOff[0] ?? null };
  const goal = models.flatMap(({ goals }) => goals).find(({ id }) => goalDialog(id) === dialog);
  const chosen = chosenProtocol(state);
  // Without a model, the page explains why it cannot check the user's cluster.
  if (goal === undefined && chosen === own.protocol)
    return { protocol: chosen, own: usersCluster(state), goal: null, rule: null };
  return withChosenVariant(inquiryAbout(goal?.id ?? null, usersCluster(state), models, chosen));
}

/** Null in a run that the checker has opened. Its missing rule must not creep into the next question. Code is the user's own, so it stays. */
const usersCluster = (state: PlayerState): Inquiry['own'] =>
  state.scenario.id === foundId && !currentTrace(state).setup.code ? null : firstCluster(state).setup;
