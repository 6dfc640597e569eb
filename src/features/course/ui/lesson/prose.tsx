import { createContext, Fragment, type JSX, type ReactNode, use } from 'react';
import type { Block, Link, Phrase } from '../../../../engine/lessons/lesson';

/** What makes the text of a stop respond. Without it, the text is plain, as on paper. */
export interface Responses {
  /** The processes of the picture. */
  readonly names: readonly string[];
  /** Lights a name or an entry up in the picture. */
  point(text: string | null): void;
  follow(link: Link): void;
}
export const ResponsesContext = createContext<Responses | null>(null);

/** The paragraphs and lists of a stop. */
export const Prose = ({ blocks }: { readonly blocks: readonly Block[] }): JSX.Element => (
  <>
    {blocks.map((block) =>
      block.type !== 'list' ? (
        <p key={block.line}>
          <Phrases phrases={block.phrases} />
        </p>
      ) : (
        <ul key={block.line} className="lesson-list">
          {block.items.map((item, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a text keeps its order
            <li key={i}>
              <Phrases phrases={item} />
            </li>
          ))}
        </ul>
      ),
    )}
  </>
);

const tags = { plain: Fragment, emphasis: 'em', strong: 'strong', code: 'code' } as const;

export function Phrases({ phrases }: { readonly phrases: readonly Phrase[] }): JSX.Element {
  const responses = use(ResponsesContext);
  return (
    <>
      {phrases.map((phrase, i) => {
        const Tag = tags[phrase.style];
        // biome-ignore lint/suspicious/noArrayIndexKey: a text keeps its order
        return <Tag key={i}>{responses === null ? phrase.text : responding(phrase, responses)}</Tag>;
      })}
    </>
  );
}

function responding({ text, style, link }: Phrase, { names, point, follow }: Responses): ReactNode {
  if (link !== undefined)
    return (
      <button type="button" className="lesson-link" onClick={() => follow(link)}>
        {text}
      </button>
    );
  const pieces = style === 'code' ? [text] : text.split(/(\b\w+\b)/);
  return pieces.map((piece, i) =>
    style === 'code' || names.includes(piece) ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a text keeps its order
      <span key={i} className="lesson-name" onPointerEnter={() => point(piece)} onPointerLeave={() => point(null)}>
        {piece}
      </span>
    ) : (
      piece
    ),
  );
}
