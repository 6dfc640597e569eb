import type { PageStore, Whereabouts } from '../state/page/contract';

/** Resolves as soon as the user is at such a place, which can be at once. */
export const whenWhere = (page: PageStore, fits: (where: Whereabouts) => boolean): Promise<void> =>
  new Promise((resolve) => {
    const look = (): void => {
      if (!fits(page.getState().where)) return;
      stop();
      resolve();
    };
    const stop = page.subscribe(look);
    look();
  });
