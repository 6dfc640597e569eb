/** The part of `KeyboardEvent` that we need, so that tests can run without a page. */
export type KeyPress = Pick<KeyboardEvent, 'key' | 'altKey' | 'ctrlKey' | 'metaKey' | 'shiftKey'>;
