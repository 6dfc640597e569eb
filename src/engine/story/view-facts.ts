/** The views below the stage, in the order of their tabs. Links, embeds and lessons use these names. */
export const viewNames = ['states', 'algorithm', 'logs', 'znodes', 'time', 'messages'] as const;

export type ViewName = (typeof viewNames)[number];

export const isViewName = (name: unknown): name is ViewName => viewNames.includes(name as ViewName);
