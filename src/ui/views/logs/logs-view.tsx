import type { JSX } from 'react';
import type { ViewProps } from '../../band/box';
import { LogsPicture } from './log-table';

/** The logs of all servers, slot under slot. */
export const LogsView = (_: ViewProps): JSX.Element => <LogsPicture />;
