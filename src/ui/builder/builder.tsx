import { type FormEvent, type JSX, useEffect, useMemo, useState } from 'react';
import { useSpokenLanguages } from '../../engine/i18n/use-spoken-languages';
import { useWords } from '../../engine/i18n/use-words';
import { type Answers, fieldKey } from '../../engine/kernel/setup-form';
import { openCheck } from '../../state/page/checking';
import { openAndPlay } from '../../state/page/open-and-play';
import { usePage, usePageStore } from '../../state/page/use-page';
import { type BuildOffer, draftOfSize, protocolIn, readDraft } from '../../state/player/cluster-draft';
import { usePlayer } from '../../state/player/use-player';
import { Button } from '../controls';
import { Modal } from '../modal/modal';
import { FormGroup } from './form-group';
import { ProtocolField } from './protocol-field';
import { titlesOf } from './titles-of';
import './builder.css';

/** The form as the user left it for the checker. It opens like this once more. */
let left: { readonly chosen: string; readonly drafts: Readonly<Record<string, Answers>> } | null = null;

/** A form to build a cluster with any protocol. It also shows the resulting front matter. */
export function Builder({ offers }: { readonly offers: readonly BuildOffer[] }): JSX.Element | null {
  const t = useWords();
  const page = usePageStore();
  const wish = usePage(({ where }) => where.dialog?.cluster);
  const shown = usePlayer((state) => state.entry.protocol.id);
  const ids = offers.map(({ entry }) => entry.protocol.id);
  const [chosen, choose] = useState(protocolIn(wish?.query ?? '', ids) ?? left?.chosen ?? shown);
  // Keep one draft for each protocol, so that the user can switch back without losing it.
  const [drafts, setDrafts] = useState<Readonly<Record<string, Answers>>>(left?.drafts ?? {});
  const offer = offers.find(({ entry }) => entry.protocol.id === chosen) ?? offers[0];
  const draft = useMemo(
    () => drafts[chosen] ?? (offer ? draftOfSize(offer.form, wish?.size ?? null) : {}),
    [drafts, chosen, offer, wish],
  );
  useEffect(() => {
    left = null;
  }, []);
  const spoken = useSpokenLanguages();
  const read = useMemo(
    () => offer && readDraft(draft, offer, titlesOf(offer.form.title(draft), t, spoken)),
    [offer, draft, t, spoken],
  );
  if (offer === undefined || read === undefined) return null;
  const problems = read.ok ? [] : read.problems;
  const build = (event: FormEvent): void => {
    event.preventDefault();
    if (read.ok) openAndPlay(page, { id: 'cluster', parts: read.parts });
  };
  const check = (rule: string | null): void => {
    left = { chosen, drafts: { ...drafts, [chosen]: draft } };
    if (read.ok) openCheck(page, read.setup, rule);
  };
  return (
    <Modal
      id="builder"
      title={t('builder.title')}
      footer={
        <>
          <Button data-testid="check-cluster" disabled={!read.ok} onClick={() => check(null)}>
            {t('check.show.cluster')}
          </Button>
          <Button type="submit" form="builder-form" className="primary" data-testid="build" disabled={!read.ok}>
            {t('builder.build')}
          </Button>
        </>
      }
    >
      <form id="builder-form" className="builder" onSubmit={build}>
        <ProtocolField offers={offers} chosen={offer.entry.protocol.id} onChoose={choose} />
        {offer.form.groups.map((group) => (
          <FormGroup
            key={`${chosen} ${group.label}`}
            group={group}
            draft={draft}
            problems={problems}
            onCheck={read.ok ? check : null}
            onChange={(field, answer) => setDrafts({ ...drafts, [chosen]: { ...draft, [fieldKey(field)]: answer } })}
          />
        ))}
        <div className="draft-preview">
          <h3>{t('builder.preview')}</h3>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: users must be able to scroll with keys */}
          <pre data-testid="builder-preview" tabIndex={0}>
            {read.ok ? read.text : t('builder.unfinished')}
          </pre>
        </div>
      </form>
    </Modal>
  );
}
