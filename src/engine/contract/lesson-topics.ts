/** For the id of a lesson, the kinds of claims that it is about. If several lessons fit, the first one wins. */
export type LessonTopics<Kind extends string = string> = Readonly<Record<string, readonly Kind[]>>;
