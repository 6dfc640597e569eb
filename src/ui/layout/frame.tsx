import type { JSX, ReactNode } from 'react';
import { edgesOf } from './edges-of';
import type { Layout } from './layout-of';
import { LayoutContext } from './use-layout';
import { MeasuresContext } from './use-story';

export interface FrameProps {
  readonly layout: Layout;
  /** Whether it takes its height in the flow of the page. Otherwise its parts are placed from the top of the `.story` around it. */
  readonly isInFlow?: boolean | undefined;
  readonly children?: ReactNode;
}

/** Gives a layout to the components and to the style sheets inside it. */
export const Frame = ({ layout, isInFlow, children }: FrameProps): JSX.Element => (
  <LayoutContext value={layout}>
    <MeasuresContext value={layout.stage}>
      <div
        className={isInFlow ? 'run-frame is-in-flow' : 'run-frame'}
        style={edgesOf(layout)}
        data-shape={layout.handheld?.shape}
        data-client={layout.client === null ? undefined : true}
        data-history={layout.history ?? undefined}
      >
        {children}
      </div>
    </MeasuresContext>
  </LayoutContext>
);
