import { type JSX, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { useLanguageOf } from '../../../../ui/controls/in-language';
import { copyCanvas, freeCanvas, type LoadedPage } from './page-cache';
import type { PageProblem } from './pdf-queue';
import { ranks, storedPages } from './stored-pages';
import { useWindowPixels } from './use-window-pixels';
import './pdf-page.css';

interface PdfPageProps {
  /** The id of the PDF. */
  readonly pdf: string | undefined;
  readonly page: number;
}

/** A page of a PDF, as large as its box allows. It shows its number until it is drawn, or if it cannot be. */
export const PdfPage = ({ pdf, page }: PdfPageProps): JSX.Element => (
  <Page key={`${pdf} ${page}`} pdf={pdf} page={page} />
);

function Page({ pdf, page }: PdfPageProps): JSX.Element {
  const t = useWords();
  const room = useWindowPixels();
  const canvas = useRef<HTMLCanvasElement>(null);
  const [shown, setShown] = useState<LoadedPage | PageProblem | 'loading'>(pdf === undefined ? 'missing' : 'loading');
  useLayoutEffect(() => {
    if (pdf === undefined) return;
    return storedPages.hold({ pdf, page, room }, ranks.shown, (loaded) => {
      // A copy stays on the screen while the page is drawn for another size of the window.
      if (typeof loaded === 'object' && loaded.picture && canvas.current) copyCanvas(loaded.picture, canvas.current);
      setShown(loaded);
    });
  }, [pdf, page, room]);
  useLayoutEffect(() => {
    const { current } = canvas;
    return () => void (current && freeCanvas(current));
  }, []);
  const name = t('course.kind.untitledPage', { page });
  const isDrawn = typeof shown === 'object';
  return (
    <div className="pdf-page" data-testid="pdf-page" data-page={page} data-state={isDrawn ? 'drawn' : shown}>
      <canvas ref={canvas} role="img" aria-label={name} hidden={!isDrawn} />
      {isDrawn ? (
        <Lines {...shown} />
      ) : (
        <p>
          <strong>{name}</strong>
          {shown !== 'loading' &&
            t(
              shown === 'no-library' || shown === 'not-packed' || shown === 'old-browser'
                ? `course.pdf.problem.${shown}`
                : shown === 'missing'
                  ? 'course.pdf.missing'
                  : 'course.pdf.notDrawn',
            )}
        </p>
      )}
    </div>
  );
}

/** The text of a page for screen readers, without its picture. */
export function PdfText({ pdf, page }: PdfPageProps): JSX.Element {
  const [text, setText] = useState<PageText>({ lines: [] });
  useEffect(() => {
    if (pdf === undefined) return;
    return storedPages.hold({ pdf, page, room: null }, ranks.text, (loaded) => {
      if (typeof loaded === 'object') setText({ lines: loaded.lines, language: loaded.language });
    });
  }, [pdf, page]);
  return <Lines {...text} />;
}

type PageText = Pick<LoadedPage, 'lines' | 'language'>;

const Lines = ({ lines, language }: PageText): JSX.Element => (
  <div className="visually-hidden" lang={useLanguageOf()(lines.join(' '), language)} data-testid="pdf-text">
    {lines.map((line, i) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: lines can repeat, and keep their order
      <p key={i}>{line}</p>
    ))}
  </div>
);
