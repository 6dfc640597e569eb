import type { ReactNode } from 'react';
import { batchSentences, batchSize } from '../../../engine/findings/check-words';
import type { Planned } from '../../../engine/findings/plan';
import { useWords } from '../../../engine/i18n/use-words';
import { checkDialogs } from '../../../state/page/checking';
import { usePageStore } from '../../../state/page/use-page';
import { Link } from './actions';

/** Says how many entries a message carries if a No depends on that, and offers the search with one. */
export function BatchNote({ plan }: { readonly plan: Planned }): ReactNode {
  const t = useWords();
  const text = batchSentences(plan)
    .map((each) => t(each))
    .join(' ');
  return (
    text !== '' && (
      <p>
        {text} {(batchSize(plan) ?? 1) > 1 && <OneEntryLink plan={plan} />}
      </p>
    )
  );
}

function OneEntryLink({ plan: { model, inquiry } }: { readonly plan: Planned }): ReactNode {
  const page = usePageStore();
  const search = (): void => {
    const own = inquiry.own && model.reach?.batch?.withOneEntry(inquiry.own);
    if (own) page.getState().navigate({ screen: 'check', id: checkDialogs.reach, inquiry: { ...inquiry, own } });
  };
  return <Link id="check.to.oneEntry" act={search} />;
}
