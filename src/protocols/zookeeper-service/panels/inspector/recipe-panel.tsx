import { type JSX, useEffect, useRef } from 'react';
import { clipped, withoutZeros } from '../../explain/overview';
import { usePanelWords } from '../use-panel-words';
import { type ClientProps, Note } from './service-panel';

/** The program of a client, its current line and its variables. */
export function RecipePanel({ client: { program } }: ClientProps): JSX.Element {
  const say = usePanelWords();
  const list = useRef<HTMLOListElement>(null);
  const current = program?.at ?? 0;
  useEffect(() => {
    const line = list.current?.children[current];
    // `scrollIntoView` would also scroll the page.
    if (line instanceof HTMLElement) list.current?.scrollTo(0, line.offsetTop - list.current.clientHeight / 2);
  }, [current]);
  if (program === null) return <Note id="recipe.none" />;
  const { name, text, at, waitsFor, variables } = program;
  const lines = text.map((line, position) => ({ line, position }));
  return (
    <>
      <p>{say(`recipe.${waitsFor}`, { name, line: at + 1 })}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: users must be able to scroll with keys */}
      <ol className="service-program" tabIndex={0} ref={list}>
        {lines.map(({ line, position }) => (
          <li key={position} aria-current={position === at && waitsFor !== 'end' ? 'step' : undefined}>
            {line}
          </li>
        ))}
      </ol>
      <dl className="fact-list">
        {Object.entries(variables).map(([key, value]) => (
          <div key={key}>
            <dt>${key}</dt>
            <dd>{clipped(withoutZeros(JSON.stringify(value)), 80)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
