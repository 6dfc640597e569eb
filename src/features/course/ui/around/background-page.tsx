import { type JSX, use, useMemo } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { assert } from '../../../../engine/kernel/assert';
import { lessonOf } from '../../../../engine/lessons/contents';
import { type Background, type Block, blocksOf } from '../../../../engine/questions/background';
import { textsOf } from '../../../../engine/questions/question';
import { Button } from '../../../../ui/controls';
import { watch } from '../../../practice/ui/study-actions';
import { useSay } from '../../../practice/ui/use-study';
import { useCourse, useStudyFiles } from '../use-course';
import { Contents } from './late-contents';
import { LinkList } from './link-list';
import { Sheet } from './links';

/** The background pages about other systems. */
export function Systems(): JSX.Element {
  const t = useWords();
  const say = useSay();
  const links = useStudyFiles()
    .pages.filter(({ isSystem }) => isSystem)
    .map((page) => ({ id: page.id, title: say(textsOf(page, 'title') ?? []), remark: '' }));
  return (
    <Sheet title={t('course.systems.title')}>
      <p>{t('course.systems.about')}</p>
      <LinkList kind="background" links={links} most={links.length} />
    </Sheet>
  );
}

export function BackgroundPage({ id }: { readonly id: string }): JSX.Element {
  const page = useStudyFiles().pages.find((each) => each.id === id);
  return page ? <Performed page={page} /> : <Contents missing={{ screen: 'background', id }} />;
}

/** The page performs the runs now, so that no figure is typed. */
function Performed({ page }: { readonly page: Background }): JSX.Element {
  const say = useSay();
  const { latePageProtocols, lessons } = useCourse();
  const library = use(latePageProtocols(page.id));
  const groups = useMemo(() => {
    const blocks = blocksOf(page, library.entries);
    assert(blocks.ok, 'a shipped page can be performed');
    return inGroups(blocks.value.filter(({ key }) => key !== 'title'));
  }, [page, library]);
  return (
    <Sheet title={say(textsOf(page, 'title') ?? [])} lesson={lessonOf({ kind: 'background', id: page.id }, lessons)}>
      {groups.map(([first, ...rows]) => (
        <Part key={first.texts.en} block={first} rows={rows} />
      ))}
    </Sheet>
  );
}

/** The rows of a table belong to its head. */
const inGroups = (blocks: readonly Block[]): readonly (readonly [Block, ...Block[]])[] =>
  blocks.flatMap((block, i) => {
    const end = blocks.findIndex(({ key }, later) => later > i && key !== 'row');
    return block.key === 'row' ? [] : [[block, ...blocks.slice(i + 1, end === -1 ? undefined : end)] as const];
  });

function Part({ block, rows }: { readonly block: Block; readonly rows: readonly Block[] }): JSX.Element {
  const say = useSay();
  const text = say(block.texts);
  if (block.key === 'heading') return <h2>{text}</h2>;
  if (block.key === 'watch')
    return (
      <p>
        <Watch block={block} text={text} />
      </p>
    );
  if (block.key !== 'head')
    return (
      <p>
        {text} <Watch block={block} />
      </p>
    );
  const cellsOf = ({ texts }: Block) => [...say(texts).split(' | ').entries()];
  return (
    <table>
      <thead>
        <tr>
          {cellsOf(block).map(([column, cell]) => (
            <th key={column}>{cell}</th>
          ))}
          <td />
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.texts.en}>
            {cellsOf(row).map(([column, cell]) => (
              <td key={column}>{cell}</td>
            ))}
            <td>
              <Watch block={row} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Watch({ block: { run, view }, text }: { readonly block: Block; readonly text?: string }): JSX.Element | null {
  const t = useWords();
  const { main, loadedRegistry } = useCourse();
  const title = text ?? t('study.background.run');
  return (
    run && (
      <Button
        onClick={() =>
          watch(
            { ...loadedRegistry(), main },
            run.trace,
            Math.max(run.since, run.trace.setup.processes.length),
            title,
            view,
          )
        }
      >
        {text ?? t('study.background.watch')}
      </Button>
    )
  );
}
