import { type Block, type Phrase, plainText } from '../../../engine/lessons/lesson';
import { lessonVersion } from '../../../engine/lessons/read-lesson';
import type { StopText } from '../../../engine/lessons/stop-text';
import { frontMatterText } from '../../../engine/runs/front-matter-text';
import type { Lecture, LectureStop } from './lecture';

/** The lecture as a lesson file. Whatever the lecturer has typed, the file reads back, and it is still text. */
export function lectureMarkdown({ title, stops }: Lecture): string {
  const titles = Object.fromEntries(Object.entries(title).map(([language, text]) => [language, text.trim() || blank]));
  const head = frontMatterText({ version: lessonVersion, title: Object.keys(titles).length > 1 ? titles : titles.en });
  return `${head}\n${stops.flatMap(stopParts).join('\n\n')}\n`;
}

/** Stands for a text that must not be empty. */
export const blank = '…';

function stopParts({ kind, lines, texts: { en, ...others } }: LectureStop): readonly string[] {
  const hasTitle = lines.some((line) => line.startsWith('question '));
  const heading = (start: string, { headline }: StopText): string =>
    `${start}: ${escaped(headline).trim() || (hasTitle ? '' : blank)}`.trim();
  return [
    heading(`## ${kind}`, en as StopText),
    ['```stage', ...lines, '```'].join('\n'),
    ...bodyParts(en as StopText),
    ...Object.entries(others).flatMap(([language, text]) => [heading(`### ${language}`, text), ...bodyParts(text)]),
  ];
}

const bodyParts = ({ blocks, choices, afterwards }: StopText): readonly string[] =>
  [
    ...blocks.map(blockText),
    // Another sign keeps it apart from a list that follows.
    choices.map((choice) => `* ${lineOf(choice) || blank}`).join('\n'),
    ...afterwards.map(blockText),
  ].filter((part) => part !== '');

function blockText(block: Block): string {
  if (block.type === 'list')
    return block.items.flatMap((item) => (lineOf(item) === '' ? [] : `- ${lineOf(item)}`)).join('\n');
  const line = lineOf(block.phrases);
  return block.type === 'remark' && line !== '' ? `> ${line}` : line;
}

const lineOf = (phrases: readonly Phrase[]): string =>
  plainText(phrases).trim() === ''
    ? ''
    : phrases
        .map(phraseText)
        .join('')
        .trim()
        .replace(/^[-+=]/, '\\$&')
        .replace(/^(\d+)([.)])/, '$1\\$2');

function phraseText({ text, style, link }: Phrase): string {
  const styled = {
    plain: escaped(text),
    emphasis: `*${escaped(text)}*`,
    strong: `**${escaped(text)}**`,
    code: codeOf(text),
  }[style];
  return link === undefined ? styled : `[${styled}](${link.kind}:${encodeURI(link.id).replace(/[()]/g, '\\$&')})`;
}

const escaped = (text: string): string =>
  withDollars(text.replace(/[\r\n]/g, ' ')).replace(/[\\`*_<>[\]#&~]|!$/g, '\\$&');

const withDollars = (text: string): string => text.replaceAll('$', () => '$$');

function codeOf(text: string): string {
  const fence = '`'.repeat(1 + Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length)));
  return fence.length > 1 ? `${fence} ${withDollars(text)} ${fence}` : `${fence}${withDollars(text)}${fence}`;
}
