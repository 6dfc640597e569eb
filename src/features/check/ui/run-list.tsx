import type { JSX } from 'react';
import type { Cell, Place, StorySentence, Token } from '../../../engine/contract/story';
import type { Row } from '../../../engine/findings/written-run';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import type { RuleId } from '../../../engine/kernel/protocol';
import type { Sentence } from '../../../engine/kernel/sentence';
import { statusOf } from '../../../engine/story/faces-in';
import { cardClass } from '../../../ui/stage/card';
import { entryOf } from '../../../ui/stage/card-disk';
import { describeCard } from '../../../ui/stage/describe-card';
import { paintOf } from '../../../ui/stage/era-colour';
import { eraClass, Mark, markWidth } from '../../../ui/stage/mark';
import './run-list.css';

interface ListProps {
  readonly rows: readonly Row[];
  readonly names: readonly string[];
  /** The page has quoted this rule already, so a reason that only quotes it is no news. */
  readonly knownRule?: RuleId | undefined;
  /** Whether each line shows all processes. */
  readonly isWhole?: boolean;
}

const inList = ({ id, listId = id, values }: StorySentence, t: Translate): string => t(listId, values);

/** A run that is written out. Next to each line are its subject and the processes that have changed, and next to the last line all of them. */
export function RunList({ rows, names, knownRule, isWhole }: ListProps): JSX.Element {
  const t = useWords();
  const reasons = rows.map(({ because }) => (because === null ? '' : inList(because, t)));
  const cards = rows.map(({ places }) => places.map((place, i) => describeCard(names[i] ?? '', place, t)));
  const isAbout = (row: Row | undefined, i: number): boolean => row?.actors.includes(names[i] ?? '') === true;
  const isShown = (row: Row, n: number, i: number): boolean => {
    // Beside a late message, a card would seem to have changed because of it.
    const before = rows.slice(0, n).findLastIndex((each) => !each.isDelay);
    const next = rows.slice(n + 1).find((each) => !each.isDelay);
    // A process begins to save an answer before the story tells it.
    const isEarly = n > 0 && next?.kind === 'news' && isAbout(next, i) && names.some((_, other) => isAbout(row, other));
    return !row.isDelay && ((cards[n]?.[i] !== cards[before]?.[i] && !isEarly) || isAbout(row, i));
  };
  // The three lines of a decision must fit on one slide.
  const textShare = isWhole && names.length > 4 ? '26%' : '36%';
  return (
    <ol className="run-list" style={{ gridTemplateColumns: `minmax(${textShare}, 1fr) repeat(${names.length}, auto)` }}>
      {rows.map((row, n) => {
        const { step, kind, says, places } = row;
        const reason = reasons[n] ?? '';
        // The line before the alarm is its cause, so it can repeat a reason.
        const isNew = n > 0 && (reasons.indexOf(reason) === n || rows[n + 1]?.kind === 'alarm' || kind === 'missing');
        const isNews = isNew && (knownRule === undefined || row.because?.values.rule !== knownRule);
        return (
          <li key={`${step} ${kind} ${says.id}`} data-line={kind}>
            <p>
              <span>{inList(says, t)}</span> {isNews && <small>{reason}</small>}
            </p>
            {places.map((place, i) =>
              isWhole || n === rows.length - 1 || isShown(row, n, i) ? (
                <SmallCard key={names[i]} name={names[i]} label={cards[n]?.[i]} place={place} />
              ) : (
                <i key={names[i]} />
              ),
            )}
          </li>
        );
      })}
    </ol>
  );
}

interface CardProps {
  readonly name: string | undefined;
  readonly label: string | undefined;
  readonly place: Place;
}

/** As on the stage, the memory is above and the disk below. */
function SmallCard({ name, label, place }: CardProps): JSX.Element {
  const { word, rest } = statusOf(place);
  const t = useWords();
  // Two entries of one term would look alike.
  const labelOf = ({ label, called }: Cell): string => (called ? inList(called, t) : label);
  const log = (...where: readonly Cell['where'][]) =>
    place.cells.filter((cell) => where.includes(cell.where)).map((cell) => entryOf({ ...cell, label: labelOf(cell) }));
  // After “voted S1”, a bare number would look like a count of votes.
  const has = (wanted: Cell['where']): boolean => place.cells.some(({ where }) => where === wanted);
  const heading = place.logName && has('disk') ? [place.logName] : [];
  // After “leads”, it would look like a term.
  const isSaving = place.logName !== undefined && has('memory');
  const status = word === null || place.life === 'off' ? rest : [word, ...rest];
  return (
    <div role="img" aria-label={label} className={`${cardClass(place)} ${eraClass(paintOf(place))}`}>
      <div>
        <b>{name}</b>
        <Parts parts={[...status, ...(isSaving ? [{ id: 'check.saving', values: {} }] : []), ...log('memory')]} />
      </div>
      <div>
        <Parts parts={[...(place.kept ?? []), ...heading, ...log('disk', 'missing')]} />
      </div>
    </div>
  );
}

const height = 22;

function Parts({ parts }: { readonly parts: readonly (Sentence | Omit<Token, 'wave'>)[] }): JSX.Element[] {
  const t = useWords();
  return parts.map((part, i) => {
    // biome-ignore lint/suspicious/noArrayIndexKey: two entries can look alike
    if (!('form' in part)) return <span key={i}>{inList(part, t)}</span>;
    const width = markWidth(part, height) + 2;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: two entries can look alike
      <svg key={i} aria-hidden="true" viewBox={`${-width / 2} ${-1 - height / 2} ${width} ${height + 2}`}>
        <Mark {...part} height={height} />
      </svg>
    );
  });
}
