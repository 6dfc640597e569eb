import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Made, writeLecture } from './make-lectures';
import type { Visit } from './with-page';

/** Decks of other programs, and lectures with all that a slide or a stage can show. */
export async function makeDecks(visit: Visit, folder: string): Promise<readonly Made[]> {
  const typed = Object.entries({ marp, slidev, slides, 'two-lists': twoLists }).map(([name, text]): Made => {
    const file = `files/typed-${name}.md`;
    writeFileSync(join(folder, file), text);
    return { kind: 'typed lesson', name, link: '#teach', file };
  });
  const lecture = {
    title: 'Week 7',
    text: slides,
    headline: 'Quorums',
    note: 'They overlap.',
    file: 'files/slides.md',
  };
  const { samples } = await visit((page) => writeLecture(page, lecture, folder));
  const charts = await visit((page) => writeLecture(page, withCharts, folder));
  return [...typed, ...samples, ...charts.samples];
}

const withCharts = {
  title: 'Week 8',
  headline: 'Is a wide range enough?',
  note: 'Guess first.',
  file: 'files/charts.md',
  text: `---
version: 2
title: Week 8
---

## predict: Is a wide range enough?

~~~stage
chart experiment=raft-timeouts&add=150-200&seed=7
answer 1
~~~

Guess first.

* Yes
* No

## watch: Our own cluster

~~~stage
chart experiment=outage&add=servers-5&more=1&setup={"protocol":"raft","servers":3}
~~~

## watch: A crash at each moment

~~~stage
chart experiment=moment&variant=crash
~~~
`,
};

/** Decks that the page converts when it opens them. */
export const makeConvertedDecks = (folder: string): readonly Made[] =>
  Object.entries({ remark, 'reveal-md': revealMd, pandoc }).map(([name, text]) => {
    const file = `files/deck-${name}.md`;
    writeFileSync(join(folder, file), text);
    return { kind: 'deck', name, link: '#teach', file, words: [`Votes in ${name}`] };
  });

export const pixel =
  'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';

const marp = `---
marp: true
theme: gaia
---

# Agreement

Week **8**

---

## Majorities

- Any two overlap.
  - So $2f + 1$ servers are enough.

<!-- Ask for an example. -->
`;

const slidev = `---
theme: seriph
title: 共识
background: cover.png
---

# 多数派

任意两个都有交集。

---
layout: center
---

# Votes

~~~js
votes > servers / 2
~~~
`;

const remark = `class: center, middle

# Agreement

---

## Votes in remark

- Any two majorities .red[overlap].

--

- So one leader wins.

???

Ask for an example.
`;

const revealMd = `---
title: Elections
separator: <!--s-->
verticalSeparator: <!--v-->
---

# Terms

A term has <b>one</b> leader.

Note: Draw a time line.

<!--s-->

## Votes in reveal-md

A vote is on disk.

<!--v-->

## 多数派

任意两个都有交集。
`;

const pandoc = `% Commit
% Ann

# Two phases

First prepare.

. . .

Then decide.

# Votes in pandoc {.plain}

::: incremental
- One No aborts.
:::

::: notes
Kill the coordinator.
:::
`;

const slides = String.raw`---
version: 2
title: Week 7
---

## slide: Quorums

<!-- Draw them first. -->

They overlap.

![Two quorums](${pixel})

Each has $\lfloor n/2 \rfloor + 1$ servers.

$$
Q_1 \cap Q_2 \neq \emptyset
$$

| servers | quorum |
| --- | --: |
| 5 | 3 |

## predict: Is it linearizable?

~~~stage
history A 0..1 write x 1
history B 2..3 read x nil
ask
answer 2
~~~

* Yes
* No

## watch: An election

~~~stage
id election
show algorithm
open {protocol: raft, servers: 3}
until settled
~~~

## watch: A tree

~~~stage
show znodes
open session-stale-read
until end
~~~

## remember: Once more

~~~stage
replay election
~~~

- A majority elects.
`;

const crash = `~~~stage
open {servers: 3}
until settled
crash S3
ask
until settled
option leader S1
option leader S2
~~~`;

const twoLists = `---
version: 1
title: Two lists
---

## predict: The options come first.

${crash}

Who wins?

- S1
- S2

The reasons:

- The logs are equal.
- Its id is larger.

## predict: The first list is too long for the options.

${crash}

Assume:

- three servers
- equal logs
- no loss

Who wins?

- S1
- S2
`;
