import { type JSX, type ReactNode, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { Menu } from '../../controls/menu';

/** Three dots that open a list of chapters. */
export function ChapterList({ buttons }: { readonly buttons: readonly ReactNode[] }): JSX.Element | null {
  const t = useWords();
  const [anchor, setAnchor] = useState<Element | null>(null);
  const name = t('story.chapters');
  const close = (): void => setAnchor(null);
  if (!buttons.some(Boolean)) return null;
  return (
    <>
      <button
        type="button"
        {...{ 'aria-label': name, 'aria-haspopup': 'dialog', 'aria-expanded': anchor !== null }}
        onClick={({ currentTarget }) => setAnchor(currentTarget)}
      >
        …
      </button>
      {anchor === null ? null : (
        <Menu {...{ name, anchor, close }}>
          {/* biome-ignore lint/a11y: the clicks of the buttons arrive here, also those by key */}
          <section onClick={close}>{buttons}</section>
        </Menu>
      )}
    </>
  );
}
