import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { FaultName, VariantName } from '../../explain/faults/fault-run';
import type { Moment } from '../../explain/faults/moments';
import { deedText } from './deed-text';
import type { FaultRuns } from './fault-runs';
import { FieldSign } from './field-sign';

interface FieldRowProps {
  readonly runs: FaultRuns;
  readonly fault: FaultName;
  readonly variant: VariantName;
  /** The position of the chosen moment. */
  readonly chosen: number;
  choose(place: number): void;
  watch(place: number): void;
}

/** One field for each moment, under the name of the last step. The arrow keys move the fault, and Enter opens the run. */
export function FieldRow({ runs, fault, variant, chosen, choose, watch }: FieldRowProps): JSX.Element {
  const t = useWords();
  const name = t(`atomic-commit.panel.compare.row.${variant}`);
  return (
    <fieldset data-testid={`fields-${variant}`}>
      <legend>{name}</legend>
      {groupsOf(runs.moments).map((group) => (
        <div key={group[0]?.place} className="compare-group" style={{ flexGrow: group.length }}>
          <span className="compare-deed" aria-hidden="true" style={{ gridColumn: `1 / span ${group.length}` }}>
            {t(`atomic-commit.panel.compare.deed.${group[0]?.moment.deed.replace(/^writes\..*/, 'writes')}`)}
          </span>
          {group.map(({ moment, place }) => {
            const outcome = runs.outcomeAt(place);
            const result = outcome === null ? '' : t(`atomic-commit.panel.compare.${outcome}`);
            return (
              <label key={place} className="compare-field">
                <input
                  type="radio"
                  name={`moment-${variant}`}
                  className="visually-hidden"
                  checked={place === chosen}
                  aria-label={`${deedText(t, moment, fault)}: ${result}`}
                  onChange={() => choose(place)}
                  onKeyDown={({ key }) => {
                    if (key === 'Enter') watch(place);
                  }}
                />
                <FieldSign outcome={outcome} />
              </label>
            );
          })}
        </div>
      ))}
    </fieldset>
  );
}

type Placed = { readonly moment: Moment; readonly place: number };

/** Moments of one kind stand together. */
function groupsOf(moments: readonly Moment[]): readonly (readonly Placed[])[] {
  const groups: Placed[][] = [];
  for (const [place, moment] of moments.entries()) {
    if (moment.count === 1) groups.push([]);
    groups.at(-1)?.push({ moment, place });
  }
  return groups;
}
