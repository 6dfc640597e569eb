import { type FormEvent, type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sentence } from '../../../engine/kernel/sentence';
import type { LessonHead } from '../../../engine/lessons/lesson';
import type { CommandProblem } from '../../../engine/runs/notice';
import { besideOf } from '../../../engine/runs/opening';
import type { ScenarioSource } from '../../../engine/runs/registry';
import type { BuildOffer } from '../../../engine/runs/start/cluster-draft';
import { openBeside, putBeside } from '../../../state/page/compare/put-beside';
import { runOfBranch, type Workshop } from '../../../state/page/compare/second-run';
import { usePageStore } from '../../../state/page/use-page';
import { headingIn } from '../../../state/player/story/heading';
import { usePlayerStore } from '../../../state/player/use-player';
import { Button, Check } from '../../../ui/controls';
import { Dialog } from '../../../ui/controls/dialog';
import { branchName } from '../../../ui/panels/branch-name';
import { ProblemText } from '../../../ui/panels/problem-text';
import { ScenarioChoice } from './scenario-choice';
import { SetupChoice } from './setup-choice';

export interface BesidePorts {
  readonly workshop: Workshop;
  readonly offers: readonly BuildOffer[];
  readonly lessons: readonly LessonHead[];
}

/** Asks which run to show next to the current one: another branch, what its author chose, another setup or another scenario. */
export function BesideDialog({ workshop, offers, lessons }: BesidePorts): JSX.Element {
  const { registry } = workshop;
  const t = useWords();
  const player = usePlayerStore();
  const page = usePageStore();
  const state = player.getState();
  const partner = besideOf(state.scenario, registry);
  const branches = state.branches.filter(({ id }) => id !== state.branch).toReversed();
  const ways = [
    ...branches.map((branch) => ({ way: branch.id, name: branchName(branch, state, t), hint: 'branch' })),
    ...(partner ? [{ way: 'partner', name: headingIn(partner, state.language).title, hint: 'partner' }] : []),
    ...['setup', 'scenario'].map((way) => ({ way, name: t(`lock-step.dialog.way.${way}`), hint: null })),
  ];
  const [way, setWay] = useState(ways[0]?.way);
  const [problem, setProblem] = useState<CommandProblem | null>(null);
  const [expected, setExpected] = useState<Sentence | null>(null);
  const [ready, setReady] = useState<ScenarioSource | null>(null);
  const source = way === 'partner' ? partner : ready;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (typeof way === 'number') putBeside(page, runOfBranch(player.getState(), way, workshop), workshop);
    else if (source) setProblem(openBeside(page, source, workshop));
  };
  const choose = (chosen: typeof way): void => {
    setWay(chosen);
    setReady(null);
    setProblem(null);
    setExpected(null);
  };
  return (
    <Dialog
      id="beside"
      title={t('lock-step.dialog.title')}
      footer={
        <>
          <div role="alert" className="beside-problem">
            {expected !== null ? (
              t('builder.expected', { expected: t(expected.id, expected.values) })
            ) : problem !== null ? (
              <ProblemText problem={problem} />
            ) : null}
          </div>
          <Button
            kind="primary"
            type="submit"
            form="beside-form"
            data-testid="put-beside"
            disabled={typeof way !== 'number' && !source}
          >
            {t('lock-step.dialog.begin')}
          </Button>
        </>
      }
    >
      <form id="beside-form" className="beside" onSubmit={submit}>
        <fieldset className="beside-ways">
          <legend>{t('lock-step.dialog.way')}</legend>
          {ways.map(({ way: each, name, hint }) => (
            <Check key={each} type="radio" name="way" value={each} checked={way === each} onChange={() => choose(each)}>
              {name} {hint === null ? null : <small>{t(`lock-step.dialog.${hint}`)}</small>}
            </Check>
          ))}
        </fieldset>
        {way === 'setup' ? <SetupChoice {...{ offers, registry }} choose={setReady} report={setExpected} /> : null}
        {way === 'scenario' ? <ScenarioChoice registry={registry} lessons={lessons} choose={setReady} /> : null}
      </form>
    </Dialog>
  );
}
