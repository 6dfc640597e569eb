/** The id of a simulated process: a small non-negative integer, unique in a run. In ZooKeeper it is the server id. */
export type ProcessId = number & { readonly brand: 'ProcessId' };
/** A point of virtual time in whole microseconds since the start of the run. */
export type Instant = number & { readonly brand: 'Instant' };
/** A duration of virtual time in whole microseconds. */
export type Duration = number & { readonly brand: 'Duration' };
/** The position of a step in its trace. The first step is 0. */
export type StepIndex = number & { readonly brand: 'StepIndex' };
/** The number of an agenda entry, unique in a run. It also identifies a message in flight. */
export type MessageId = number & { readonly brand: 'MessageId' };
/** The id of one stream connection between two processes, unique in a run. */
export type ConnectionId = number & { readonly brand: 'ConnectionId' };
/** The id of one client request. The first is 0. */
export type RequestId = number & { readonly brand: 'RequestId' };

export const processId = (n: number): ProcessId => n as ProcessId;
export const instant = (microseconds: number): Instant => microseconds as Instant;
export const duration = (microseconds: number): Duration => microseconds as Duration;
export const stepIndex = (n: number): StepIndex => n as StepIndex;
export const messageId = (n: number): MessageId => n as MessageId;
export const connectionId = (n: number): ConnectionId => n as ConnectionId;
export const requestId = (n: number): RequestId => n as RequestId;

export const milliseconds = (n: number): Duration => duration(Math.round(n * 1000));
