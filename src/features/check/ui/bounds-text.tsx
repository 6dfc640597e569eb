import { Fragment, type JSX, type ReactNode, useMemo, useState } from 'react';
import {
  beginSentence,
  earlySentences,
  faultPhrase,
  faultsOf,
  growthPhrase,
  orderSentence,
  requestsSentence,
  startsFreely,
  timersSentence,
} from '../../../engine/findings/check-words';
import type { Inquiry } from '../../../engine/findings/inquiry';
import type { Planned } from '../../../engine/findings/plan';
import { preparedIn, sizePhrase } from '../../../engine/findings/row-words';
import { protocolName, variantText } from '../../../engine/findings/words';
import { actSentences } from '../../../engine/findings/written-run';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sentence } from '../../../engine/kernel/describe';
import type { Bounds } from '../../../engine/kernel/model';
import { usePresenting } from '../../../state/page/talk/presenting';
import { useMeasures } from '../../../ui/layout/measures';
import './bounds-text.css';

interface BoundsProps {
  readonly plan: Planned;
  readonly inquiry: Inquiry;
  change(changes: Partial<Inquiry>): void;
}

const most = 9;
/** The other numbers are behind “More” while they are zero. */
const common: readonly string[] = ['crashes', 'restarts', 'losses'];

/** The numbers that the user has set, as far as every protocol has them. */
export const commonBounds = ({ bounds = {} }: Inquiry): Partial<Bounds> =>
  Object.fromEntries(
    Object.entries(bounds).filter(([name]) => [...common, 'cuts', 'slowWrites', 'detours'].includes(name)),
  );

/** The cluster and the bounds as sentences, with numbers that the user can change. */
export function BoundsText({ plan, inquiry, change }: BoundsProps): JSX.Element {
  const t = useWords();
  const [isWhole, setWhole] = useState(false);
  const isPresenting = usePresenting(({ isOn }) => isOn);
  // Buttons for a thumb would push the answer off the screen, and a slide would look like a form.
  const isFolded = (useMeasures(false).kind === 'phone' || isPresenting) && !isWhole;
  const { bounds, model, isSettled } = plan;
  const bound = (changes: Partial<Bounds>): void => change({ bounds: { ...inquiry.bounds, ...changes } });
  // A number that the user has set to zero must not vanish under the pointer.
  const isShown = (name: string, count: number): boolean =>
    isWhole || count > 0 || common.includes(name) || name in { ...inquiry.bounds, ...inquiry.bounds?.growth };
  const faults = faultsOf(model)
    .filter((fault) => isShown(fault, bounds[fault]))
    .map((fault) => (
      <Stepper
        key={fault}
        phrase={faultPhrase(model, fault, bounds[fault])}
        set={(count) => bound({ [fault]: count })}
      />
    ));
  const counters = Object.entries(bounds.growth)
    .filter(([name, count]) => isShown(name, count))
    .map(([name, count]) => {
      const phrase = growthPhrase(name, count, plan.first);
      const least = Number(phrase.values.count) - count;
      const set = (next: number): void => bound({ growth: { ...inquiry.bounds?.growth, [name]: next - least } });
      return <Stepper key={name} {...{ phrase, least, set }} />;
    });
  const [isInTime, isAnyOrder] = [bounds.timers === 'inTime', bounds.detours === null];
  return (
    <div className="checker-bounds" data-testid="bounds" data-folded={isFolded || undefined}>
      <ClusterText {...{ plan, inquiry, change }} />
      {plan.hasOpening && <Opening plan={plan} />}
      <p>
        <Listing
          id={plan.hasOpening ? 'check.afterOpening' : 'check.atMost'}
          name="bounds"
          parts={[...faults, ...counters]}
        />{' '}
        <Link id={isWhole ? 'check.less' : 'check.more'} act={() => setWhole(!isWhole)} />
      </p>
      {isWhole && (
        <p>
          {isAnyOrder ? (
            t(orderSentence(bounds))
          ) : (
            <Stepper
              phrase={{ ...orderSentence(bounds), id: 'check.order.turns' }}
              set={(detours) => bound({ detours })}
            />
          )}{' '}
          <Link
            id={`check.to.${isAnyOrder ? 'fixedOrder' : 'anyOrder'}`}
            act={() => bound({ detours: isAnyOrder ? 2 : null })}
          />
        </p>
      )}
      {(isWhole || !isInTime) && (
        <p>
          {[timersSentence(plan), ...earlySentences(plan)].map((each) => t(each)).join(' ')}{' '}
          <Link
            id={`check.to.${isInTime ? 'anyTime' : 'inTime'}`}
            act={() => bound({ timers: isInTime ? 'anyTime' : 'inTime' })}
          />
        </p>
      )}
      {(isWhole || startsFreely(plan)) && !plan.hasOpening && !plan.wanted && (
        <p>
          {t(beginSentence(plan))}{' '}
          <Link id={`check.to.${isSettled ? 'start' : 'settled'}`} act={() => change({ isSettled: !isSettled })} />
        </p>
      )}
    </div>
  );
}

function ClusterText({ plan, inquiry, change }: BoundsProps): JSX.Element {
  const t = useWords();
  const { entry, setup, sizes, isOwn, isOwnLarge } = plan;
  const givens = preparedIn(plan, t);
  const { own, rule, goal } = inquiry;
  const variant = setup && entry.portrait.variant(setup);
  const name = t(variant?.name ?? protocolName(entry));
  const values = {
    name: variant ? t('check.variant', { name, variant: t(variant) }) : name,
    count: own?.processes.length ?? 0,
  };
  const steppers = Object.entries(sizes).map(([kind, count]) => (
    <Stepper
      key={kind}
      least={1}
      phrase={sizePhrase(plan, kind, count)}
      set={(next) => change({ sizes: { ...inquiry.sizes, [kind]: next } })}
    />
  ));
  const variants = plan.model.variants?.map((config) => variantText(plan, { config }, t));
  const notes = [
    ...(givens.length > 0 ? [t('check.cluster.prepared', { givens })] : []),
    ...(plan.lacksOpening ? [t('check.cluster.noOpening')] : []),
    // An opening can have requests of its own.
    ...(setup === null || (plan.hasOpening && plan.requests.length === 0) ? [] : [t(requestsSentence(plan, t))]),
  ];
  return (
    <p>
      {isOwn ? (
        t('check.cluster.own', values)
      ) : (
        <Listing id="check.cluster.small" name="sizes" values={values} parts={steppers} />
      )}{' '}
      {isOwnLarge &&
        !isOwn &&
        !plan.isLarge &&
        rule === null &&
        goal === null &&
        `${t('check.cluster.tooLarge', values)} `}
      {notes.join(' ')}{' '}
      {variants && !plan.wanted && (
        <LinkChoice
          label={t('check.to.variant')}
          names={variants}
          choose={(variant) => change({ variant, isOwn: false })}
        />
      )}{' '}
      {own !== null && !plan.wanted && (rule === null || own.rulesOff.includes(rule)) && (
        <Link id={`check.to.${isOwn ? 'small' : 'own'}`} act={() => change({ isOwn: !isOwn })} />
      )}
    </p>
  );
}

interface LinkChoiceProps {
  readonly label: string;
  readonly names: readonly string[];
  choose(position: number): void;
}

/** A list that looks like a link. The sentence next to it says what is chosen. */
export const LinkChoice = ({ label, names, choose }: LinkChoiceProps): JSX.Element => (
  <select
    className="checker-link"
    aria-label={label}
    value=""
    onChange={({ target }) => choose(target.selectedIndex - 1)}
  >
    <option value="">{label}</option>
    {names.map((name) => (
      <option key={name}>{name}</option>
    ))}
  </select>
);

function Opening({ plan: { entry, question, isSettled } }: Pick<BoundsProps, 'plan'>): JSX.Element {
  const t = useWords();
  const acts = useMemo(
    () => (question === null ? [] : actSentences({ entry, run: question.start })),
    [entry, question],
  );
  const parts = [...acts, ...(isSettled ? ['check.act.settles'] : [])];
  return (
    <p className="checker-opening">
      {t('check.begin.opening', { acts: parts.map((part) => t(part).replace(/[.。]$/, '')).join(' → ') })}
    </p>
  );
}

interface LinkProps {
  readonly id: string | Sentence;
  /** The main button of a view is filled. */
  readonly isMain?: boolean;
  act(): void;
}

export function Link({ id, act, isMain = false }: LinkProps): JSX.Element {
  const t = useWords();
  return (
    <button type="button" className={isMain ? 'checker-primary' : 'checker-link'} onClick={act}>
      {t(id)}
    </button>
  );
}

interface ListingProps {
  readonly id: string;
  /** The value of the text that is the list. */
  readonly name: string;
  readonly values?: Sentence['values'];
  readonly parts: readonly JSX.Element[];
}

/** It must not begin a line. */
const punctuation = /^\p{P}/u;

/** A text with a list of elements in it. */
function Listing({ id, name, values, parts }: ListingProps): ReactNode {
  const t = useWords();
  const [first, ...rest] = t(id, { ...values, [name]: parts.map(() => '\n') }).split('\n');
  return (
    <>
      {first}
      {parts.map((part, i) => (
        <Fragment key={part.key}>
          <span className="checker-phrase">
            {part}
            {rest[i]?.match(punctuation)}
          </span>
          {rest[i]?.replace(punctuation, '')}
        </Fragment>
      ))}
    </>
  );
}

interface StepperProps {
  /** Its first number is the value `count`. */
  readonly phrase: Sentence;
  readonly least?: number;
  set(count: number): void;
}

function Stepper({ phrase, least = 0, set }: StepperProps): JSX.Element {
  const t = useWords();
  const text = t(phrase);
  const count = Number(phrase.values.count);
  const [before, after] = text.split(/\d+/);
  const button = (way: 'fewer' | 'more', next: number, sign: string): JSX.Element => {
    const isPossible = next >= least && next <= most;
    return (
      <button
        type="button"
        aria-label={t(`check.step.${way}`, { text })}
        aria-disabled={!isPossible}
        onClick={() => isPossible && set(next)}
      >
        {sign}
      </button>
    );
  };
  return (
    <span className="checker-phrase">
      {before}
      <span className="checker-number">
        {button('fewer', count - 1, '−')}
        <b>{count}</b>
        {button('more', count + 1, '+')}
      </span>
      {after}
    </span>
  );
}
