import { markedIn } from '../engine/histories/conflict';
import { historyLimits } from '../engine/histories/operation';
import { readHistory } from '../engine/histories/read-history';
import { type Verdict, verdictOn } from '../engine/histories/verdict';
import { noteText, verdictText } from '../engine/histories/verdict-text';
import { lineText } from '../engine/histories/write-history';
import { createTranslator, type Translate } from '../engine/i18n/translator';
import type { Answer } from './answer';
import type { Request } from './arguments';
import { readFile } from './read-source';
import { firstOf, refuse } from './refuse';

/** UTF-8 needs up to three bytes for a character. */
const largestFile = 3 * historyLimits.characters;

/** Says whether the history in a file is linearizable, and why. */
export function history({ file, format, language }: Extract<Request, { readonly type: 'history' }>): Answer {
  const t = createTranslator(language);
  const read = readFile(file, largestFile);
  if (!read.ok) return refuse(language, read.id, read.values);
  const { operations, problems } = readHistory(read.source.text, file);
  if (problems.length > 0) return { status: 2, output: [], errors: firstOf(problems, t) };
  // A test that has recorded nothing must not pass.
  if (operations.length === 0) return refuse(language, 'cli.noOperations', { file });
  const verdict = verdictOn(operations);
  const status = verdict.linearizable === null ? 3 : verdict.linearizable ? 0 : 1;
  return { status, output: [`${format === 'json' ? asJson(verdict, t) : asText(verdict, t)}\n`], errors: [] };
}

function asJson({ linearizable, sequential, order, values, conflict, notes }: Verdict, t: Translate): string {
  const json = {
    linearizable,
    sequential,
    order: linearizable ? order?.map(({ line }) => line) : null,
    values,
    conflict: conflict && markedIn(conflict).map(({ line }) => line),
    notes: notes.map((note) => noteText(note, t)),
  };
  return JSON.stringify(json, null, 2);
}

function asText(verdict: Verdict, t: Translate): string {
  const { headline, reasons } = verdictText(verdict, t);
  const shown = verdict.conflict === null ? (verdict.order ?? []) : markedIn(verdict.conflict);
  const lines = shown.map((each) => `${String(each.line).padStart(5)}  ${lineText(each)}`);
  return [headline, ...reasons, '', ...lines].join('\n').trimEnd();
}
