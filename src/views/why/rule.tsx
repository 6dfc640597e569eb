import { type JSX, useMemo } from 'react';
import { useWords } from '../../i18n/use-words';
import type { Facts, ProtocolTypes, RuleId } from '../../kernel/protocol';
import type { Step } from '../../kernel/trace';
import { currentTrace } from '../../player/selectors';
import { usePlayer } from '../../player/use-player';
import { useExplainer } from './explainer-context';
import { ComparedFacts, FactList } from './fact-list';

interface RuleProps {
  readonly rule: RuleId;
  readonly facts: Facts;
}

/** A rule that decided: its text, the values that it compared, and its source. */
export function Rule({ rule, facts }: RuleProps): JSX.Element {
  const t = useWords();
  const { protocol, portrait } = usePlayer((state) => state.entry);
  return (
    <div>
      <p>{t(`${portrait.catalogue}.rule.${rule}`, facts)}</p>
      <ComparedFacts facts={facts} />
      <p className="why-source">{protocol.rules.find(({ id }) => id === rule)?.source}</p>
    </div>
  );
}

/** The other values, and what would happen otherwise. */
export function RuleDetails({ step, rule, facts }: RuleProps & { readonly step: Step<ProtocolTypes> }): JSX.Element {
  const t = useWords();
  const trace = usePlayer(currentTrace);
  const { otherwise } = useExplainer();
  const instead = useMemo(() => otherwise?.(trace, step, rule, facts) ?? null, [otherwise, trace, step, rule, facts]);
  return (
    <>
      <FactList facts={facts} />
      {instead === null ? null : (
        <p>
          <b>{t('why.otherwise')}</b> {t(instead)}
        </p>
      )}
    </>
  );
}
