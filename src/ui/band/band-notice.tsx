import type { JSX, PropsWithChildren } from 'react';
import { useLayout } from '../layout/use-layout';
import { RulesOffLine, usePlayedRules } from '../stage/rules-off';

/** The line above the view. By default it names the rules that are off, since there is no stage to do so. */
export function BandNotice({ children }: PropsWithChildren): JSX.Element | null {
  const rules = usePlayedRules();
  return useLayout().parts.notice ? <div className="band-notice">{children ?? <RulesOffLine {...rules} />}</div> : null;
}
