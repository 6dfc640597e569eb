import { type JSX, type ReactNode, useMemo, useRef } from 'react';
import { historyLimits, initialOf, type Operation } from '../../../engine/histories/operation';
import { linesOf, readHistory } from '../../../engine/histories/read-history';
import { lineText, withChanged } from '../../../engine/histories/write-history';
import { useWords } from '../../../engine/i18n/use-words';
import { Button, TextArea } from '../../../ui/controls';
import { HistoryPicture } from '../../../ui/history/history-picture';
import { useMeasures } from '../../../ui/layout/measures';
import { HistoryAnswer } from './history-answer';
import { useVerdict } from './use-verdict';

interface HistoryEditorProps {
  readonly text: string;
  readonly onChange: (text: string) => void;
  /** More buttons. */
  readonly children: ReactNode;
}

const none: readonly Operation[] = [];
const newDuration = 3;

/** The verdict, the picture and the text. A line with a mistake is missing from the picture, so there is no verdict then. */
export function HistoryEditor({ text, onChange, children }: HistoryEditorProps): JSX.Element {
  const t = useWords();
  const { kind } = useMeasures(false);
  const field = useRef<HTMLTextAreaElement>(null);
  const { operations, problems } = useMemo(() => readHistory(text), [text]);
  const judging = useVerdict(problems.length === 0 ? operations : none);
  const choose = ({ line }: { readonly line: number }): void => selectLine(field.current, line);
  const add = (type: 'read' | 'write', neighbour: Operation | undefined, from: number): void => {
    const { client, key } = neighbour ?? { client: 'A', key: 'x' };
    const values = operations.flatMap((each) => (each.key === key && each.type !== 'read' ? each.value : []));
    const value = type === 'read' ? (values.at(-1) ?? initialOf(neighbour ?? {})) : String(values.length + 1);
    const added = lineText({ type, line: 0, client, key, value, from, to: Math.round(from) + newDuration });
    onChange(text === '' || text.endsWith('\n') ? text + added : `${text}\n${added}`);
  };
  const end = operations.reduce((most, { from, to }) => Math.max(most, Math.floor(to ?? from) + 1), 0);
  return (
    <>
      <HistoryAnswer judging={judging} problem={problems[0]} isEmpty={operations.length === 0} onChoose={choose} />
      {operations.length > 0 && (
        <HistoryPicture
          operations={operations}
          verdict={typeof judging.outcome === 'string' ? null : judging.outcome}
          room={kind === 'phone' ? 160 : 620}
          editing={{
            choose,
            change: (operation) => onChange(withChanged(text, operation)),
            add: (neighbour, from) => add('read', neighbour, from),
          }}
        />
      )}
      <div className="history-text">
        <TextArea
          ref={field}
          aria-label={t('history.text')}
          aria-invalid={problems.length > 0}
          data-limit={historyLimits.characters}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
          value={text}
          onChange={({ target }) => onChange(target.value)}
        />
        <div>
          <div className="history-buttons">
            {(['write', 'read'] as const).map((type) => (
              <Button key={type} onClick={() => add(type, operations.at(-1), end)}>
                {t(`history.add.${type}`)}
              </Button>
            ))}
            {children}
          </div>
          <p>{t('history.help')}</p>
          <pre>{t('history.examples')}</pre>
        </div>
      </div>
    </>
  );
}

function selectLine(field: HTMLTextAreaElement | null, line: number): void {
  if (field === null) return;
  const lines = linesOf(field.value);
  const end = lines.slice(0, line).join('\n').length;
  field.focus();
  field.setSelectionRange(end - (lines[line - 1]?.length ?? 0), end);
  field.scrollTop = (field.scrollHeight * line) / lines.length - field.clientHeight / 2;
}
