/** The colours of epochs, terms and ballots, in the order of the stage. */
export const eraPaints = ['era1', 'era2', 'era3', 'era4', 'era5'] as const;
export type EraPaint = (typeof eraPaints)[number] | 'vote';

/**
 * A colour by its purpose. Whoever draws the shapes chooses the values.
 * `background` hides what is behind a label, `dim` is for minor text, `line` for lanes and needless messages, and `shade` fills a mark.
 */
export type Paint =
  'background' | 'ink' | 'dim' | 'line' | 'shade' | 'bad' | 'highlight' | EraPaint | `${EraPaint}Soft`;

/** In pixels, for text of `fontSize`. A larger drawing scales all of them. */
export const sizes = { fontSize: 13, smallFontSize: 12, rowHeight: 26, namesHeight: 24, leastLanePitch: 34 } as const;

export type Shape = PathShape | BoxShape | TextShape;

export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A paint that is left out is none. */
export interface Outline {
  readonly fill?: Paint;
  readonly stroke?: Paint;
  readonly strokeWidth?: number;
  readonly dash?: string;
}

export interface PathShape extends Outline {
  readonly type: 'path';
  readonly d: string;
}

export interface BoxShape extends Outline, Rectangle {
  readonly type: 'box';
  readonly radius?: number;
}

/** `y` is the baseline. The text can be a user's, and is not escaped. */
export interface TextShape {
  readonly type: 'text';
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly size: number;
  readonly fill: Paint;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly isBold: boolean;
}
