import type { JSX } from 'react';
import type { ViewProps } from '../../layout/box';
import { textSizeIn } from '../text-size';
import { sizes } from './cell-text';
import { LogsPicture } from './log-table';

/** The logs of all servers, slot under slot. */
export const LogsView = ({ box }: ViewProps): JSX.Element => (
  <LogsPicture leastLabel={(textSizeIn(box, 0) * sizes.label) / sizes.noOp} />
);
