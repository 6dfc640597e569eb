import type { ComponentType, ReactNode } from 'react';
import type { PageStore } from '../../state/page/contract';

export type Load<Props> = (page: PageStore) => Promise<ComponentType<Props>>;

export interface FrameProps {
  readonly children: ReactNode;
}

/** Loads a view and what surrounds it at the same time. */
export const framed =
  <Props extends object>(loadView: Load<Props>, loadFrame: Load<FrameProps>): Load<Props> =>
  async (page) => {
    const [View, Frame] = await Promise.all([loadView(page), loadFrame(page)]);
    return (props: Props) => (
      <Frame>
        <View {...props} />
      </Frame>
    );
  };
