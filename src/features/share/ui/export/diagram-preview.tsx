import { type JSX, type KeyboardEvent, useId, useLayoutEffect, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { draw } from '../../../../engine/messages/diagram/draw';
import { drawNames } from '../../../../engine/messages/diagram/lanes';
import { sizes } from '../../../../engine/messages/diagram/shapes';
import type { Strip } from '../../../../engine/messages/figure/key';
import type { Picture } from '../../../../engine/messages/figure/picture';
import { paperColours } from '../../../../engine/messages/figure/svg';
import { useViewport } from '../../../../ui/panels/use-viewport';
import { Shapes } from '../../../../ui/views/messages/shapes';
import './diagram-preview.css';

interface DiagramPreviewProps {
  readonly picture: Picture;
  toggle(blankKey: string): void;
}

/** Drawn beyond both edges, so that scrolling shows no gap. */
const overscan = 8 * sizes.rowHeight;

/** The part of a picture that is in sight. Its labels are the options of a list, and the selected ones are blanks. */
export function DiagramPreview({ picture, toggle }: DiagramPreviewProps): JSX.Element {
  const t = useWords();
  const { figure, head, key, look, labels } = picture;
  const { width, height } = figure.diagram;
  const scroller = useRef<HTMLDivElement>(null);
  const viewport = useViewport(scroller);
  const top = Math.max(0, viewport.scrollTop - head.height - overscan);
  const bottom = top + viewport.height + 2 * overscan;
  const { behind, rows } = draw(figure.diagram, { ...look, top, bottom });
  const id = useId();
  const [active, activate] = useState(-1);
  const label = labels[active];
  // The first blank makes all rows higher, which can push it out of sight.
  useLayoutEffect(() => {
    if (label && document.activeElement === scroller.current)
      document.getElementById(id + active)?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [id, active, label]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const last = labels.length - 1;
    const next = { ArrowDown: active + 1, ArrowUp: active - 1, Home: 0, End: last }[event.key];
    if (next !== undefined) activate(Math.max(0, Math.min(next, last)));
    else if (label && [' ', 'Enter'].includes(event.key)) toggle(label.blankKey);
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={scroller}
      className="diagram-preview"
      role="listbox"
      tabIndex={0}
      aria-multiselectable
      aria-label={t('export.blanks.list')}
      aria-activedescendant={label && id + active}
      onKeyDown={onKeyDown}
    >
      <div style={{ width }}>
        <StripView strip={head} width={width} />
        <svg className="diagram-preview-names" aria-hidden="true" width={width} height={sizes.namesHeight}>
          <Shapes shapes={drawNames(figure.diagram)} colours={paperColours} />
        </svg>
        <div className="diagram-preview-rows">
          <svg aria-hidden="true" width={width} height={height}>
            <Shapes shapes={behind} colours={paperColours} />
            {rows.map((row) => (
              <Shapes key={row.key} shapes={row.shapes} colours={paperColours} />
            ))}
          </svg>
          {labels.map(
            (each, i) =>
              (i === active || (each.y >= top && each.y < bottom)) && (
                // biome-ignore lint/a11y/useFocusableInteractive lint/a11y/useKeyWithClickEvents: The list has the focus and the keys.
                <div
                  key={`${each.x} ${each.y}`}
                  id={id + i}
                  role="option"
                  title={each.text}
                  aria-selected={look.blanks?.has(each.blankKey) ?? false}
                  aria-posinset={i + 1}
                  aria-setsize={labels.length}
                  data-active={i === active}
                  style={{ left: each.x, top: each.y, width: each.width, height: each.height }}
                  onClick={() => {
                    activate(i);
                    toggle(each.blankKey);
                  }}
                />
              ),
          )}
        </div>
        <StripView strip={key} width={width} />
      </div>
    </div>
  );
}

function StripView({ strip, width }: { readonly strip: Strip; readonly width: number }): JSX.Element {
  return (
    <svg aria-hidden="true" width={width} height={strip.height}>
      {strip.groups.map(({ x, y, shapes }) => (
        <g key={`${x} ${y}`} transform={`translate(${x} ${y})`}>
          <Shapes shapes={shapes} colours={paperColours} />
        </g>
      ))}
    </svg>
  );
}
