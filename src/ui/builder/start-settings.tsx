import type { JSX } from 'react';
import { fieldKey } from '../../engine/contract/setup-form';
import { useWords } from '../../engine/i18n/use-words';
import { type BuildOffer, defaultDraft } from '../../engine/runs/start/cluster-draft';
import { answersOf, withAnswers } from '../../engine/runs/start/draft';
import type { ReadStart } from '../../engine/runs/start/read-start';
import { openCheck } from '../../state/page/checking';
import { usePageStore } from '../../state/page/use-page';
import { Button } from '../controls';
import { FormGroup } from './form-group';
import type { Drafts } from './use-drafts';

export interface PaneProps {
  readonly offers: readonly BuildOffer[];
  readonly read: ReadStart;
  readonly drafts: Drafts;
}

/** The form of the protocol, and the ways to the checker and to its tools. */
export function StartSettings({
  offers,
  read: { problems, result },
  drafts: { draft, type, apply },
}: PaneProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { entry, form } = draft.offer;
  const answers = answersOf(draft);
  const check = result && ((rule: string | null): void => openCheck(page, result.setup, rule));
  // A protocol that builds on this one takes over the cards.
  const larger = offers.find((offer) => offer.entry.replaces?.protocol === entry.protocol.id);
  const extend = (offer: BuildOffer): void => {
    const added = Object.entries(defaultDraft(offer.form)).filter(([key]) => !(key in answers));
    apply({ draft: withAnswers({ ...draft, offer }, Object.fromEntries(added)), notes: [] });
  };
  const tool = form.tool ?? larger?.form.tool;
  return (
    <div className="builder">
      {form.groups.map((group) => (
        <FormGroup
          key={`${entry.protocol.id} ${group.label}`}
          // The cards say who starts.
          group={{ ...group, fields: group.fields.filter((field) => fieldKey(field) !== 'start') }}
          draft={answers}
          problems={problems}
          onCheck={check}
          onChange={(field, answer) => type(withAnswers(draft, { [fieldKey(field)]: answer }))}
        />
      ))}
      <div className="field-row">
        {larger && (
          <Button onClick={() => extend(larger)}>
            {t(`${larger.entry.portrait.catalogue}.name.${larger.entry.protocol.id}`)}
          </Button>
        )}
        {tool && <Button onClick={() => page.getState().openDialog(tool.id)}>{t(tool.labelId)}</Button>}
        <Button data-testid="check-cluster" disabled={check === null} onClick={() => check?.(null)}>
          {t('check.show.cluster')}
        </Button>
      </div>
    </div>
  );
}
