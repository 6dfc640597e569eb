import { useStore } from 'zustand';
import { useWords } from '../../engine/i18n/use-words';
import { usePresenting } from '../../state/page/talk/presenting';
import { useNavigate, useOpenDialog, usePage } from '../../state/page/use-page';
import { isByHandNow } from '../../state/player/acts/by-hand';
import { usePlayer } from '../../state/player/use-player';
import { runLinks } from './run-links';
import type { HeaderTool } from './tools';

/** The tools of a single run for which the band of a phone has no room. */
export function usePhoneTools(): readonly HeaderTool[] {
  const t = useWords();
  const open = useOpenDialog();
  const navigate = useNavigate();
  const links = useStore(runLinks);
  const isWorkbench = usePage((state) => state.isWorkbench);
  const isPresenting = usePresenting(({ isOn }) => isOn);
  const isObserved = usePlayer(({ entry }) => entry.continued !== undefined);
  const actByKey = usePlayer((state) => state.actByKey);
  const count = usePlayer((state) => state.branches.length);
  const byHand: HeaderTool = {
    id: 'by-hand',
    label: t('story.byHand'),
    attributes: { role: 'switch', 'aria-checked': usePlayer(isByHandNow) },
    act: () => actByKey('byHand'),
  };
  const branches: HeaderTool = {
    id: 'story-branches',
    label: t('story.time.branches', { count }),
    act: () => open('branches'),
  };
  const askMe: HeaderTool = { id: 'ask-me', label: t('story.askMe'), act: () => navigate({ screen: 'quiz' }) };
  return [
    ...(isObserved ? [] : [byHand]),
    ...(count === 1 ? [] : [branches]),
    ...(isWorkbench || isPresenting ? [] : [askMe]),
    ...links,
  ];
}
