import type { JSX } from 'react';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { subjectOf } from '../../../engine/findings/plan';
import { protocolName } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import type { RuleId } from '../../../engine/kernel/protocol';
import { openWithPartner } from '../../../state/page/compare/put-beside';
import { usePage, usePageStore } from '../../../state/page/use-page';
import { headingIn } from '../../../state/player/story/heading';
import { Button } from '../../../ui/controls';
import type { Checker } from './checker-ports';

interface NoModelProps {
  readonly entry: ProtocolEntry;
  readonly checker: Checker;
  /** Null: all rules. */
  readonly rule: RuleId | null;
  choose(protocol: string): void;
}

/** A protocol that the checker cannot explore: why not, the protocol that it extends, and its shipped runs without a rule. */
export function NoModel({ entry, checker, rule, choose }: NoModelProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const language = usePage((state) => state.language);
  const { replaces } = entry;
  const plain = replaces && subjectOf(checker, replaces.protocol);
  const { scenarios } = checker.registry;
  const runs = scenarios.filter(({ parts: { fields } }) => {
    const off = Object.keys(fields.rules ?? {});
    return replaces !== undefined && replaces.ifKey in fields && off.some((each) => each === (rule ?? each));
  });
  return (
    <section className="checker-answer">
      <h2>{t('check.noModel', { name: t(protocolName(entry)) })}</h2>
      {plain && <p>{t('check.noModel.why')}</p>}
      {runs.length > 0 && <h3>{t('check.noModel.runs', { count: runs.length })}</h3>}
      <ul className="checker-small">
        {runs.map((source) => (
          <li key={source.id}>
            <button type="button" className="text-link" onClick={() => openWithPartner(page, source, checker)}>
              {headingIn(source, language).title}
            </button>
          </li>
        ))}
      </ul>
      {plain && (
        <footer>
          <Button kind="primary" onClick={() => choose(plain.entry.protocol.id)}>
            {t('check.noModel.plain', { name: t(protocolName(plain.entry)) })}
          </Button>
        </footer>
      )}
    </section>
  );
}
