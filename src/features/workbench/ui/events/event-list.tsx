import { type JSX, memo, useDeferredValue, useMemo, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Step } from '../../../../engine/kernel/trace';
import { currentTrace } from '../../../../engine/runs/selectors';
import { ownName } from '../../../../engine/story/own-name';
import { usePlayer, useThrottledPlayer } from '../../../../state/player/use-player';
import { Input, Tabs } from '../../../../ui/controls';
import { EventRows } from './event-rows';
import { type Matches, matchSteps, passes } from './step-filter';
import { searchText } from './step-words';
import { useSummaries } from './use-summaries';
import './events.css';

/** All events, those of one family of messages, or those that contain a text. */
export const EventList = memo(function EventList(): JSX.Element {
  const t = useWords();
  const { portrait } = usePlayer((state) => state.entry);
  const [chosen, choose] = useState('');
  const [text, setText] = useState('');
  const family = portrait.families.includes(chosen) ? chosen : null;
  const { rows } = useMatches(family, useDeferredValue(text.trim()));
  return (
    <section className="events" aria-label={t('events.title')} data-testid="events">
      <header>
        <h2>{t('events.title')}</h2>
        <Input
          type="search"
          value={text}
          placeholder={t('events.search')}
          aria-label={t('events.search')}
          onChange={({ target }) => setText(target.value)}
        />
      </header>
      <Tabs
        label={t('events.families')}
        value={family ?? ''}
        values={['', ...portrait.families]}
        say={(each) => (each === '' ? t('events.all') : ownName(t, portrait, `family.${each}`))}
        choose={choose}
      />
      <EventRows rows={rows} />
    </section>
  );
});

/** The steps that pass the filter. Keeps the last result, so that a growing run only checks its new steps. */
function useMatches(family: string | null, text: string): Matches {
  const t = useWords();
  const trace = useThrottledPlayer(currentTrace);
  const { portrait } = usePlayer((state) => state.entry);
  const summaryOf = useSummaries();
  const filter = useMemo(() => ({ family, text, quiet: [...portrait.quiet, 'connection'] }), [family, text, portrait]);
  const known = useRef<Matches | null>(null);
  return useMemo(() => {
    const tools = { t, portrait, setup: trace.setup };
    const isMatch = (step: Step<ProtocolTypes>): boolean =>
      passes(filter, summaryOf(step), (summary) => searchText(summary, portrait.narrate(trace, step), tools));
    known.current = matchSteps(known.current, trace.steps, { key: filter, isMatch });
    return known.current;
  }, [trace, filter, summaryOf, t, portrait]);
}
