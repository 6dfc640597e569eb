import type { CSSProperties, JSX } from 'react';
import { booted, type Finding, type Topic } from '../../../engine/contract/answers';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import { textWidth } from '../../../engine/text/text-width';
import { usePlayerStore } from '../../../state/player/use-player';
import type { Room } from '../../layout/use-room';
import { head, type Layout } from '../logs/layout';
import type { Sheet } from '../logs/sheet';
import { keyOf, type ShownAnswers } from './use-answers';
import './answers.css';

interface AnswersPanelProps {
  readonly answers: ShownAnswers;
  readonly sheet: Sheet;
  readonly layout: Layout;
  /** In pixels. */
  readonly width: number;
}

const textSize = 18;

const isByServer = ({ findings }: Topic): boolean => findings.every(({ process }) => process !== undefined);

const widestText = ({ question, findings }: Topic, size: number, t: Translate): number =>
  Math.max(...[question, ...findings.map(({ says }) => says)].map((each) => textWidth(t(each), size, true))) + 2 * size;

/** The pixels that the logs leave to the answers. A list that is not about servers can fill several columns. */
export function panelWidth(topic: Topic, room: Room, t: Translate): number {
  const columns = isByServer(topic) || topic.isSequence ? 1 : Math.ceil(topic.findings.length / 4);
  return Math.min(0.6 * room.width, Math.max(0.2 * room.width, columns * widestText(topic, room.textSize, t)));
}

/** A question, and its answer for each server in the row of its log. */
export function AnswersPanel({
  answers: { topics, topic, choose },
  sheet,
  layout,
  width,
}: AnswersPanelProps): JSX.Element {
  const t = useWords();
  const { scale, pitch } = layout;
  const rows = isByServer(topic)
    ? sheet.lines.flatMap(({ name, row }) =>
        topic.findings
          .filter(({ process }) => process === row.id)
          .map((finding) => ({ finding, label: `${name}: ${t(finding.says)}` })),
      )
    : topic.findings.map((finding) => ({ finding, label: t(finding.says) }));
  const style: CSSProperties & Record<`--${string}`, string | undefined> = {
    width,
    fontSize: textSize * scale,
    '--head': `${head * scale}px`,
    ...(isByServer(topic)
      ? { '--row': `${pitch * scale}px` }
      : { '--column': `${widestText(topic, textSize * scale, t) - textSize * scale}px` }),
  };
  return (
    <div className="answers-panel" style={style} data-testid="answers">
      {topics.length === 1 ? (
        <strong>{t(topic.question)}</strong>
      ) : (
        <select aria-label={t('logs.question')} value={keyOf(topic)} onChange={({ target }) => choose(target.value)}>
          {topics.map((each) => (
            <option key={keyOf(each)} value={keyOf(each)}>
              {t(each.question)}
            </option>
          ))}
        </select>
      )}
      <ul data-sequence={topic.isSequence}>
        {rows.map(({ finding, label }) => (
          <Row key={finding.process ?? label} finding={finding} label={label} />
        ))}
      </ul>
    </div>
  );
}

function Row({ finding: { says, show }, label }: { readonly finding: Finding; readonly label: string }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  return (
    <li aria-label={label} title={label}>
      {show === undefined ? (
        <span>{t(says)}</span>
      ) : (
        <button
          type="button"
          aria-label={t('logs.playAnswer', { label })}
          onClick={() => player.getState().demonstrate((past) => show(booted(past)), label)}
        >
          {t(says)}
        </button>
      )}
    </li>
  );
}
