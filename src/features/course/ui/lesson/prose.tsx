// biome-ignore-all lint/suspicious/noArrayIndexKey: a text keeps its order

import { createContext, Fragment, type JSX, type ReactNode, use } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import {
  type Block,
  type Headline,
  isFormula,
  type Link,
  type Phrase,
  plainText,
} from '../../../../engine/lessons/lesson';
import { isEmbedded } from '../../../../engine/lessons/pictures';
import { InLanguage } from '../../../../ui/controls/in-language';
import { Formula } from './formula';

/** What makes the text of a stop respond. Without it, the text is plain, as on paper. */
export interface Responses {
  /** The processes of the picture. */
  readonly names: readonly string[];
  /** Lights a name or an entry up in the picture. */
  point(text: string | null): void;
  follow(link: Link): void;
}
export const ResponsesContext = createContext<Responses | null>(null);

/** The text of a stop. Every element comes from its data, and none from HTML in a file. */
export const Prose = ({ blocks }: { readonly blocks: readonly Block[] }): JSX.Element => (
  <>
    {blocks.map((block, i) => (
      <BlockView key={i} block={block} />
    ))}
  </>
);

function BlockView({ block }: { readonly block: Block }): JSX.Element {
  switch (block.type) {
    case 'paragraph':
    case 'remark':
      return (
        <p data-remark={block.type === 'remark' || undefined}>
          <Phrases phrases={block.phrases} />
        </p>
      );
    case 'heading': {
      const Heading = block.depth === 3 ? 'h3' : 'h4';
      return (
        <Heading className="prose-heading">
          <Phrases phrases={block.phrases} />
        </Heading>
      );
    }
    case 'quote':
      return (
        <blockquote className="prose-quote">
          <Prose blocks={block.blocks} />
        </blockquote>
      );
    case 'code':
      return <pre className="prose-code">{block.text}</pre>;
    case 'table':
      return <Table {...block} />;
    case 'list': {
      const List = block.start === undefined ? 'ul' : 'ol';
      return (
        <List className="lesson-list" start={block.start}>
          {block.items.map((item, i) => (
            <li key={i}>
              <Phrases phrases={item} />
              <Prose blocks={block.below?.[i] ?? []} />
            </li>
          ))}
        </List>
      );
    }
  }
}

function Table({ rows: [head = [], ...body], align }: Extract<Block, { type: 'table' }>): JSX.Element {
  const cells = (row: typeof head, Cell: 'th' | 'td'): ReactNode =>
    row.map((cell, i) => (
      <Cell key={i} style={{ textAlign: align[i] ?? undefined }}>
        <Phrases phrases={cell} />
      </Cell>
    ));
  return (
    <table className="prose-table">
      <thead>
        <tr>{cells(head, 'th')}</tr>
      </thead>
      <tbody>
        {body.map((row, i) => (
          <tr key={i}>{cells(row, 'td')}</tr>
        ))}
      </tbody>
    </table>
  );
}

const tags: Partial<Record<Phrase['style'], 'em' | 'strong' | 'del' | 'code'>> = {
  emphasis: 'em',
  strong: 'strong',
  delete: 'del',
  code: 'code',
};

export const Phrases = ({ phrases }: { readonly phrases: readonly Phrase[] }): JSX.Element => (
  <InLanguage text={plainText(phrases)}>
    {phrases.map((phrase, i) => (
      <PhraseView key={i} phrase={phrase} />
    ))}
  </InLanguage>
);

function PhraseView({ phrase }: { readonly phrase: Phrase }): ReactNode {
  const { style, within = [], url } = phrase;
  const styled = [...within, style].reduceRight(
    (inner, each): ReactNode => {
      const Tag = tags[each] ?? Fragment;
      return <Tag key={each}>{inner}</Tag>;
    },
    contentOf(phrase, use(ResponsesContext)),
  );
  return url === undefined ? (
    styled
  ) : (
    <a className="text-link" href={url} target="_blank" rel="noreferrer">
      {styled}
    </a>
  );
}

function contentOf(phrase: Phrase, responses: Responses | null): ReactNode {
  if (isFormula(phrase)) return <Formula tex={phrase.text} isDisplay={phrase.style === 'display'} />;
  if (phrase.style === 'picture') return <Picture {...phrase} />;
  if (phrase.text === '\n') return <br />;
  return responses === null ? phrase.text : responding(phrase, responses);
}

function Picture({ text, source = '' }: Phrase): JSX.Element {
  const t = useWords();
  if (isEmbedded(source)) return <img className="prose-picture" src={source} alt={text} />;
  return (
    <span className="prose-unshown">
      {t('course.unshown.picture', { name: `${text} ${source.slice(0, 80)}`.trim() })}
    </span>
  );
}

function responding({ text, style, link }: Phrase, { names, point, follow }: Responses): ReactNode {
  if (link !== undefined)
    return (
      <button type="button" className="text-link" onClick={() => follow(link)}>
        {text}
      </button>
    );
  const pieces = style === 'code' ? [text] : text.split(/(\b\w+\b)/);
  return pieces.map((piece, i) =>
    style === 'code' || names.includes(piece) ? (
      <span key={i} className="lesson-name" onPointerEnter={() => point(piece)} onPointerLeave={() => point(null)}>
        {piece}
      </span>
    ) : (
      piece
    ),
  );
}

/** A headline with the kind of its stop. `heading` is the same as plain text, and ends with the headline. */
export function HeadingText({ heading, text }: { readonly heading: string; readonly text: Headline }): ReactNode {
  const { headline, richHeadline } = text;
  return (
    <>
      {heading.slice(0, heading.lastIndexOf(headline))}
      {richHeadline === undefined ? <InLanguage text={headline} /> : <Phrases phrases={richHeadline} />}
    </>
  );
}
