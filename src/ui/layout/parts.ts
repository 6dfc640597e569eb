import type { ViewName } from '../../engine/story/view-names';

/** What a screen wants to show of a run. `src/ui/README.md` has a picture. */
export interface Parts {
  /** With its caption above and its reason below. */
  readonly claim?: boolean;
  /** A line of text that has no other place, such as the rules that are off if there is no stage. */
  readonly notice?: boolean;
  readonly messages?: boolean;
  /** With `fitting`, the disks give way if the view needs their room. */
  readonly cards?: 'whole' | 'fitting' | 'memory' | undefined;
  /** The view that belongs to the protocol's cards, on a screen whose band shows something else. */
  readonly mainView?: boolean;
  /** Free room below the cards for their verbs. */
  readonly verbs?: boolean;
  readonly quorum?: boolean;
  /** The slider and the tabs with `buttons` to play, only that `slider` and the tabs, or a `menu` of the views. */
  readonly controls?: 'buttons' | 'slider' | 'menu';
  readonly view?: ViewPart | null;
}

export interface ViewPart {
  readonly name: ViewName;
  /** The number of logs or lanes, if the room should fit them. */
  readonly rows?: number | undefined;
}

/** From the top. */
export const partNames = [
  'caption',
  'claim',
  'reason',
  'messages',
  'cards',
  'mainView',
  'verbs',
  'quorum',
  'controls',
  'notice',
  'view',
] as const;

export type PartName = (typeof partNames)[number];

/** Everything above the band. */
export const stageParts: Parts = { claim: true, messages: true, cards: 'fitting', quorum: true };
