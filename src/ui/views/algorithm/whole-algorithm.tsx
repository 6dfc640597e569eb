import { type JSX, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { Algorithm, Value } from '../../../engine/contract/algorithm';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { allListings, type Listing } from '../../../engine/story/listing';
import { usePlayer } from '../../../state/player/use-player';
import { useProtocolName } from '../../caption/protocol-name';
import { Button } from '../../controls';
import { showModal } from '../../controls/show-modal';
import { ChangeLink } from './change-link';
import { MissNote } from './miss-note';
import { ownLineId, piecesOf, textOf, writableIn } from './sheet';
import type { LinePlace } from './steps';
import type { Stepping } from './use-stepping';

interface WholeProps {
  readonly algorithm: Algorithm;
  readonly lit: LinePlace | null;
  readonly stepping: Stepping;
  onClose(): void;
}

/** All handlers of the present setup. The page lies outside the root, so that it prints alone. */
export function WholeAlgorithm(props: WholeProps): JSX.Element {
  const { algorithm, stepping, onClose } = props;
  const t = useWords();
  const element = useRef<HTMLDialogElement>(null);
  const { name, variant } = useProtocolName();
  const listings = allListings(algorithm, usePlayer(currentTrace).head.world);
  useEffect(() => {
    const leave = showModal(element.current);
    // Otherwise a space would print, and not scroll.
    element.current?.focus();
    return leave;
  }, []);
  const close = (): void => element.current?.close();
  return createPortal(
    <dialog
      ref={element}
      className="whole-algorithm"
      tabIndex={-1}
      data-testid="whole-algorithm"
      aria-label={name}
      onClose={onClose}
    >
      <header>
        <h2>
          {name} <small>{variant}</small>
        </h2>
        <Button onClick={() => window.print()}>{t('algorithm.print')}</Button>
        <Button kind="quiet" aria-label={t('app.close')} onClick={close}>
          ✕
        </Button>
      </header>
      {[...new Set(listings.map(({ handler }) => handler.group))].map((group) => (
        <section key={group}>
          <h3>{t(`${algorithm.catalogue}.${group}`)}</h3>
          <div>
            {listings
              .filter(({ handler }) => handler.group === group)
              .map((listing) => (
                <HandlerBox
                  key={algorithm.handlers.indexOf(listing.handler)}
                  {...props}
                  listing={listing}
                  onClose={close}
                />
              ))}
          </div>
        </section>
      ))}
      {stepping.miss && <MissNote miss={stepping.miss} onLeave={close} />}
    </dialog>,
    document.body,
  );
}

function HandlerBox({
  algorithm,
  listing,
  lit,
  stepping,
  onClose,
}: WholeProps & { readonly listing: Listing }): JSX.Element {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const code = usePlayer((state) => currentTrace(state).setup.code);
  const { handler, rows } = listing;
  const source = textOf(handler.source, t);
  return (
    <article>
      <h4>
        {t(`${algorithm.catalogue}.${handler.id}`)} <small>{source}</small>
      </h4>
      {rows.map((row) => {
        const rule = writableIn(entry, row.line);
        const own = code && code.rule === rule && `${t(ownLineId(entry, code))}\n${code.source}`;
        return (
          <div key={rows.indexOf(row)} className="whole-algorithm-line">
            <button
              type="button"
              title={t('algorithm.seek')}
              aria-current={lit?.handler === handler && lit.line === row.line}
              onClick={() => stepping.seekLine({ handler, line: row.line }) && onClose()}
            >
              <code style={{ marginLeft: `${2 * row.depth}ch` }}>
                {own ||
                  piecesOf(algorithm, row, t).map(({ text, isStruck }) =>
                    isStruck ? <del key={text}>{text}</del> : text,
                  )}
              </code>
              {!own && row.line.source !== undefined && <small>{briefly(row.line.source, t)}</small>}
            </button>
            {rule && <ChangeLink rule={rule} onClick={onClose} />}
          </div>
        );
      })}
    </article>
  );
}

const briefly = (source: Value, t: Translate): string =>
  typeof source === 'object' ? t(source.id, { ...source.values, isBrief: true }) : String(source);
