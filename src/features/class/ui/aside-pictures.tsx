import { type JSX, use, useLayoutEffect, useMemo } from 'react';
import { ruleText } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import { afterFault, withRuleSwitched } from '../../../engine/lessons/asides';
import { plainText } from '../../../engine/lessons/lesson';
import { letterOf, textOf } from '../../../engine/lessons/lesson-text';
import type { PerformedStop } from '../../../engine/lessons/perform-lesson';
import { stretchOf } from '../../../engine/lessons/position';
import type { Picture, Stretch } from '../../../engine/lessons/staging';
import { factsOfView } from '../../../engine/story/view-facts';
import { PageProvider, usePage } from '../../../state/page/use-page';
import { InLanguage } from '../../../ui/controls/in-language';
import type { Kind } from '../../../ui/layout/measures';
import { StopPicture } from '../../course/ui/picture/stop-picture';
import { useStopPage } from '../../course/ui/picture/use-stop-page';
import { TakeKeys } from '../../course/ui/present/shown-run';
import { useCourse } from '../../course/ui/use-course';
import type { Aside, Moment } from '../model/messages';
import { faultText } from './fault-text';
import { useProjected } from './use-projected';

interface AsideProps {
  readonly stop: PerformedStop;
  readonly isTurned: boolean;
  readonly aside: Aside;
  readonly moment?: Moment | undefined;
  readonly kind: Kind;
}

/** What the class sees between two stops. */
export function AsidePictures({ stop, isTurned, aside, kind, moment }: AsideProps): JSX.Element | null {
  const t = useWords();
  const stretch = stretchOf(stop, isTurned);
  const command = aside.type === 'fault' ? aside.command : null;
  const shown = useMemo(
    () => (command === null ? null : afterFault(stretch, command)) ?? { ...stretch, from: stretch.to },
    [stretch, command],
  );
  if (aside.type === 'wrongRun')
    return stop.kind === 'predict' ? <BothRuns stop={stop} option={aside.option} kind={kind} /> : null;
  return (
    <section className="class-run" data-testid={`class-${aside.type}`}>
      <h2>{command === null ? t('class.break') : t('class.break.winner', { deed: faultText(command, t) })}</h2>
      <Run stretch={shown} picture="disks" kind={kind} moment={moment} />
    </section>
  );
}

interface BothRunsProps {
  readonly stop: PerformedStop & { readonly kind: 'predict' };
  readonly option: number;
  readonly kind: Kind;
}

/** The real run, and the one in which a wrong answer comes true. */
function BothRuns({ stop, option, kind }: BothRunsProps): JSX.Element {
  const t = useWords();
  const { loadedRegistry } = useCourse();
  const { choices } = textOf(
    stop,
    usePage(({ language }) => language),
  );
  const { second, picture } = stop;
  const rule = stop.switches?.[option] ?? '';
  const other = useMemo(() => withRuleSwitched(second, rule, loadedRegistry().entries), [second, rule, loadedRegistry]);
  const half = {
    picture: factsOfView(picture).isTimeLine ? 'disks' : picture,
    kind: kind === 'phone' ? kind : 'compact',
  } as const;
  const isOff = !second.trace.setup.rulesOff.includes(rule);
  return (
    <div className="class-both" data-testid="class-both">
      <section className="class-run">
        <h2>
          ({letterOf(option)}) <InLanguage text={plainText(choices[option] ?? [])} />
        </h2>
        <p>
          {t(isOff ? 'class.both.without' : 'class.both.with')} {t(ruleText(second.entry, rule))}
        </p>
        {other && <Run stretch={other} {...half} />}
      </section>
      <section className="class-run">
        <h2>{t('class.both.real')}</h2>
        <p>{t(isOff ? 'class.both.on' : 'class.both.off')}</p>
        <Run stretch={second} {...half} />
      </section>
    </div>
  );
}

const texts = { en: { headline: '', blocks: [], choices: [], afterwards: [] } };

function Run({
  stretch,
  picture,
  kind,
  moment,
}: {
  readonly moment?: Moment | undefined;
  readonly stretch: Stretch;
  readonly picture: Picture;
  readonly kind: Kind;
}): JSX.Element {
  const stop = useMemo((): PerformedStop => ({ kind: 'watch', stretch, picture, texts }), [stretch, picture]);
  const { page, reset } = useStopPage(stop, false, 'read');
  const takeKeys = use(TakeKeys);
  useLayoutEffect(() => takeKeys?.({ page, stretch }), [takeKeys, page, stretch]);
  useProjected(page.getState().first, stretch, moment);
  return (
    <PageProvider page={page}>
      <StopPicture isTurned={false} {...{ stop, kind, reset }} />
    </PageProvider>
  );
}
