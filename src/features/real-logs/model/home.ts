/** In Node, the texts that all kinds of log share are read from this folder. */
export const logsHome: string = import.meta.url;
