/** In Node, the lessons about several protocols are read from this folder. */
export const courseHome: string = import.meta.url;
