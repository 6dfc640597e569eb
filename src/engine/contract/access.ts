/** A client's read or write of one key in a run. */
export interface Access {
  readonly type: 'read' | 'write';
  readonly client: string;
  readonly key: string;
  /** Null if the key does not exist. */
  readonly value: string | null;
  /** The value of the key when the run begins, if it exists then. */
  readonly initial?: string;
  readonly from: number;
  /** Null if the client does not know the outcome. */
  readonly to: number | null;
}
