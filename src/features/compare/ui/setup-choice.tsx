import { type JSX, useEffect, useMemo, useState } from 'react';
import { type Answers, fieldKey } from '../../../engine/contract/setup-form';
import type { Sentence } from '../../../engine/kernel/sentence';
import { areAkin } from '../../../engine/runs/opening';
import type { Registry, ScenarioSource } from '../../../engine/runs/registry';
import { type BuildOffer, expectedOf } from '../../../engine/runs/start/cluster-draft';
import { openCheck } from '../../../state/page/checking';
import { answersFor, readChanged, sameRunIn } from '../../../state/page/compare/second-run';
import { usePageStore } from '../../../state/page/use-page';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { FormGroup } from '../../../ui/builder/form-group';
import { ProtocolField } from '../../../ui/builder/protocol-field';
import '../../../ui/builder/builder.css';

interface SetupChoiceProps {
  readonly offers: readonly BuildOffer[];
  readonly registry: Registry;
  choose(source: ScenarioSource | null): void;
  /** What the first wrong field expects. */
  report(expected: Sentence | null): void;
}

/**
 * The current run with another setup: without some rules, with another variant, or with another protocol of the same family.
 * The others do not have its commands.
 */
export function SetupChoice({ offers, registry, choose, report }: SetupChoiceProps): JSX.Element | null {
  const player = usePlayerStore();
  const page = usePageStore();
  const current = usePlayer((state) => state.entry);
  const [chosen, setChosen] = useState(current.protocol.id);
  const akin = offers.filter(({ entry }) => areAkin(entry, current));
  const [changed, setChanged] = useState<Answers>({});
  const offer = akin.find(({ entry }) => entry.protocol.id === chosen);
  const draft = useMemo(
    () => (offer === undefined ? {} : { ...answersFor(offer, player.getState()), ...changed }),
    [offer, changed, player],
  );
  const read = useMemo(
    () => (offer === undefined ? null : readChanged(offer, changed, player.getState())),
    [changed, offer, player],
  );
  const isOk = read?.ok === true;
  useEffect(() => {
    choose(isOk && offer !== undefined ? sameRunIn(offer, changed, player.getState(), registry) : null);
  }, [isOk, offer, changed, registry, choose, player]);
  useEffect(() => {
    const [mistake] = read === null || read.ok ? [] : read.problems;
    report(mistake === undefined ? null : expectedOf(mistake));
  }, [read, report]);
  if (offer === undefined) return null;
  return (
    <div className="builder">
      {akin.length === 1 ? null : (
        <ProtocolField
          offers={akin}
          chosen={chosen}
          onChoose={(protocol) => {
            setChosen(protocol);
            setChanged({});
          }}
        />
      )}
      {offer.form.groups.map((group) => (
        <FormGroup
          key={`${chosen} ${group.label}`}
          group={group}
          draft={draft}
          problems={read === null || read.ok ? [] : read.problems}
          onCheck={read?.ok ? (rule) => openCheck(page, read.setup, rule) : null}
          onChange={(field, answer) => setChanged({ ...changed, [fieldKey(field)]: answer })}
        />
      ))}
    </div>
  );
}
