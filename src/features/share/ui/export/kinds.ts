import type { RunFormat } from '../../../../engine/trace-formats/write-run';

/** The export formats, in the groups of the dialog. Most people want the handout, so it stands above everything else. */
export const kindGroups = {
  print: ['handout'],
  look: ['stage-svg', 'stage-png', 'time-svg', 'time-png', 'animation'],
  read: ['scenario', 'markdown', 'csv', 'mermaid'],
  programs: ['trace', 'events', 'facts', 'shiviz', 'itf'],
} as const;
export type KindGroup = keyof typeof kindGroups;
export type PictureKind = (typeof kindGroups)['print' | 'look'][number];
export type ExportKind = PictureKind | RunFormat | 'scenario';

const pictureKinds: readonly string[] = [...kindGroups.print, ...kindGroups.look];
export const isPicture = (kind: ExportKind): kind is PictureKind => pictureKinds.includes(kind);
