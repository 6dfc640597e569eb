import { type ComponentType, type JSX, type ReactNode, use } from 'react';
import { loadTexts } from '../../engine/i18n/load-texts';
import type { PageStore } from '../../state/page/contract';
import { usePageStore } from '../../state/page/use-page';
import { notFetched } from '../hooks/failed-downloads';
import { Awaited, arrivalListeners } from './awaited';
import { LateBoundary } from './late-boundary';

/** Shows the message about a part that could not load, for example as a dialog. */
type Frame = ComponentType<{ readonly children: JSX.Element }>;

export interface LatePart<Props> {
  (props: Props & { readonly children?: ReactNode }): JSX.Element;
  /** Begins to load it, and never rejects. */
  prefetch(page: PageStore): Promise<unknown>;
}

/** Each list loads after the one before. */
const fetchers: readonly ((page: PageStore) => Promise<unknown>)[][] = [[], []];

/**
 * A part of the page that loads on demand, together with its texts. Parts without a `frame` also load when the browser is idle,
 * so that they appear at once. The others are opened by the user and may need every protocol.
 * `Waiting`, or else its children, take its place while it loads. A part with `Waiting`
 * is wanted often, so it loads after the parts without a frame.
 */
export function late<Props extends object>(
  load: (page: PageStore) => Promise<ComponentType<Props>>,
  frame?: Frame,
  Waiting: ComponentType | null = null,
): LatePart<Props> {
  let coming: Promise<ComponentType<Props>> | null = null;
  const fetch = (page: PageStore): Promise<ComponentType<Props>> => {
    coming ??= attempt(
      Promise.all([load(page), loadTexts(page.getState().language)]).then(([part]) => part),
      forget,
    );
    return coming;
  };
  const forget = (): void => {
    coming = null;
  };
  let isWanted = false;
  // After a failed prefetch, the page loads the part again when it needs it. If the user already waits for it, the failure must show.
  const prefetch = (page: PageStore): Promise<unknown> => fetch(page).catch(() => isWanted || forget());
  if (!frame || Waiting) fetchers[Waiting ? 1 : 0]?.push(prefetch);
  function Here(props: Props): JSX.Element {
    isWanted = true;
    const Part = use(fetch(usePageStore()));
    return <Part {...props} />;
  }
  const Late = (props: Props & { readonly children?: ReactNode }): JSX.Element => (
    <LateBoundary forget={forgetFailures} frame={frame}>
      <Awaited fallback={Waiting ? <Waiting /> : props.children}>
        <Here {...props} />
      </Awaited>
    </LateBoundary>
  );
  return Object.assign(Late, { prefetch });
}

/** Loads data for a part that is `late`. For the same key it returns the same promise, as `use` requires, until the user tries again. */
export function lateData<Data>(load: (key: string) => Promise<Data>): (key: string) => Promise<Data> {
  const known = new Map<string, Promise<Data>>();
  return (key) => {
    const coming = known.get(key) ?? attempt(load(key), () => known.delete(key));
    known.set(key, coming);
    return coming;
  };
}

const forgetters = new WeakMap<Promise<unknown>, () => void>();

/** For `lateData` that a prefetch awaits. No button offers to try again there, so the next call must. */
export const forgettingFailure = <Data,>(coming: Promise<Data>): Promise<Data> =>
  coming.catch((error: unknown) => {
    const forget = forgetters.get(coming);
    if (forget && failures.delete(forget)) forget();
    throw error;
  });

/** Loads the parts that are still missing, except most dialogs. Each list first waits for its `turn`. */
export async function fetchLateParts(page: PageStore, turn: () => Promise<void>): Promise<void> {
  for (const each of fetchers) {
    await turn();
    await Promise.all(each.map((fetch) => fetch(page)));
  }
}

/** Each of these clears a failed download. */
const failures = new Set<() => void>();

/** The parts share their files, so one click tries them all again. */
function forgetFailures(): void {
  for (const forget of failures) forget();
  failures.clear();
}

function attempt<Part>(download: Promise<Part>, forget: () => void): Promise<Part> {
  const marked: Promise<Part> = download.then(
    (value) => {
      // With these fields, `use` reads a prefetched part at once. Otherwise it would show the fallback for a moment.
      Object.assign(marked, { status: 'fulfilled', value });
      failures.delete(forget);
      for (const listener of arrivalListeners) listener();
      return value;
    },
    (error: unknown) => {
      failures.add(forget);
      throw notFetched(error);
    },
  );
  forgetters.set(marked, forget);
  return marked;
}
