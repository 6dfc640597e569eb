/** The lecturer's address has the secret in its fragment, which no server and no proxy sees. */
export const secretKey = '#class=';

export const lecturerAddress = (page: string, secret: string): string => `${page}${secretKey}${secret}`;

/** The relay's WebSocket. A browser that opens this address gets the form for the code. */
export const relayPath = 'class';

/** It is a query, because an older page keeps the query while it updates itself. */
export const joinAddress = (page: string, room: string): string => `${page}?join=${room}`;

/** The address is relative to the page, so that both can be under a sub-path. */
export const socketAddress = (page: string): string => new URL(relayPath, page).href.replace(/^http/, 'ws');
