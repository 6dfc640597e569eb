import type { JSX } from 'react';
import { useWords } from '../../../i18n/use-words';
import type { Registry } from '../../../player/contract';
import { protocolOf } from '../../../player/opening';
import type { ScenarioGroup } from '../../../player/scenario-groups';
import { usePlayer } from '../../../player/use-player';
import type { Overview } from '../../inspector/panel';
import { Chevron } from '../talk/chevron';

/** The group of the runs that the user has saved. */
export const ownRuns = 'find.own';

interface AllRunsProps {
  readonly registry: Registry;
  readonly groups: readonly ScenarioGroup[];
  readonly overviews: readonly Overview[];
  readonly shown: string;
  show(group: string): void;
}

/** The groups of all runs, by protocol. An overview replaces its group. Only one is open, so that everything fits on the page. */
export function AllRuns({ registry, groups, overviews, shown, show }: AllRunsProps): JSX.Element {
  const t = useWords();
  const openDialog = usePlayer((state) => state.openDialog);
  const families = [...new Set(groups.map(familyOf))].map((family) =>
    groups.filter((each) => familyOf(each) === family),
  );
  const groupButton = (name: string): JSX.Element => (
    <button
      key={name}
      type="button"
      aria-pressed={name === shown}
      // The field keeps the focus, so that the arrow keys choose a run.
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => show(name)}
    >
      {t(name)}
    </button>
  );
  const overviewButton = ({ id, labelId }: Overview): JSX.Element => (
    <button key={id} type="button" data-testid={`open-${id}`} onClick={() => openDialog(id)}>
      {t(labelId)} <Chevron />
    </button>
  );
  return (
    <nav className="find-groups" aria-label={t('find.all')}>
      {families.map((members) => (
        <section key={members[0]?.name}>
          <ProtocolHeading groups={members} registry={registry} />
          {overviews.filter(({ group }) => members.some(({ name }) => name === group)).map(overviewButton)}
          {members
            .filter(({ name }) => overviews.every(({ group }) => group !== name))
            .map(({ name }) => groupButton(name))}
        </section>
      ))}
      <section>
        {overviews.filter(({ group }) => group === null).map(overviewButton)}
        {groupButton(ownRuns)}
      </section>
    </nav>
  );
}

/** Groups of one family have the same protocols, and their text ids start with the same word. */
const familyOf = ({ name }: ScenarioGroup): string => name.slice(0, name.indexOf('.'));

/** The name of the protocol. If there are several, the names of the groups say which. */
function ProtocolHeading({ groups, registry }: Pick<AllRunsProps, 'groups' | 'registry'>): JSX.Element | null {
  const t = useWords();
  const sources = groups.flatMap(({ scenarios }) => scenarios);
  const [name, ...others] = new Set(sources.flatMap((source) => protocolOf(source, registry)?.name.id ?? []));
  return name === undefined || others.length > 0 ? null : <h2>{t(name)}</h2>;
}
