import { type ReportPart, reportParts } from '../../../../engine/trace-formats/write-options';
import { memoryOver } from '../../../../state/page/memory';

const memory = memoryOver(() => window.localStorage);

/** The parts of the report that the user has not turned off. */
export const storedParts = (): readonly ReportPart[] =>
  reportParts.filter((part) => memory.read(`report.${part}`) !== 'off');

export const storePart = (part: ReportPart, isOn: boolean): void => memory.write(`report.${part}`, isOn ? 'on' : 'off');
