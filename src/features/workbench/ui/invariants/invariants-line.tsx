import { type JSX, memo, useEffect, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { currentTrace } from '../../../../engine/runs/selectors';
import { usePlayer, useThrottledPlayer } from '../../../../state/player/use-player';
import { useKeys } from '../../../../ui/keys/use-keys';
import { InvariantSign } from '../../../../ui/panels/invariant-sign';
import { InvariantList } from './invariant-list';
import { invariantStates } from './invariant-states';
import './invariants.css';

/** Says whether all properties hold, or which one broke first. A click opens the list. */
export const InvariantsLine = memo(function InvariantsLine(): JSX.Element {
  const t = useWords();
  const { protocol, portrait } = usePlayer((state) => state.entry);
  const violations = useThrottledPlayer((state) => currentTrace(state).violations);
  const step = useThrottledPlayer((state) => state.step);
  const states = invariantStates(protocol.auditor.invariants, violations, step);
  const [isOpen, setOpen] = useState(false);
  const line = useRef<HTMLElement>(null);
  const broken = states.find((state) => state.broken !== null);
  // Escape or a click elsewhere closes the list.
  useKeys('menu', isOpen ? { Escape: () => setOpen(false) } : {});
  useEffect(() => {
    if (!isOpen) return;
    const close = (event: Event): void => {
      const isInside = event.target instanceof Node && line.current?.contains(event.target) === true;
      if (!isInside) setOpen(false);
    };
    document.addEventListener('pointerdown', close);
    return () => document.removeEventListener('pointerdown', close);
  }, [isOpen]);
  return (
    <section className="invariants" aria-label={t('invariants.title')} data-testid="invariants" ref={line}>
      <button type="button" className={broken && 'is-broken'} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <InvariantSign holds={broken === undefined} />
        {/* Screen readers hear only about broken properties, not again and again that all hold. */}
        <span role={broken && 'status'}>
          {broken === undefined
            ? t('invariants.hold', { count: states.length })
            : t('invariants.nameBroken', { name: t(`${portrait.catalogue}.invariant.${broken.id}.name`) })}
        </span>
      </button>
      {isOpen ? <InvariantList states={states} /> : null}
    </section>
  );
});
