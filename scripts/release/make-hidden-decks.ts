import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Made } from './make-lectures';

const pandoc = String.raw`% Commit

# Two phases

First prepare.

::: hidden
The exam asks this.
:::

# Votes

One No aborts.

\note{Kill the coordinator.}

::: {.content-hidden}
The answer is abort.
:::
`;

const reveal = `# Terms

A term has one leader.

<div hidden>The exam asks this.</div>

---

# Votes

A vote is on disk. <span style="display: none">Ask why.</span>
`;

export const hiddenDecks: Readonly<Record<string, string>> = {
  'files/hidden-pandoc.md': pandoc,
  'files/hidden-reveal.md': reveal,
};

/** Decks with text that only the speaker may see. */
export const makeHiddenDecks = (folder: string): readonly Made[] =>
  Object.entries(hiddenDecks).map(([file, text]) => {
    writeFileSync(join(folder, file), text);
    return { kind: 'deck', name: file, link: '#teach', file };
  });
