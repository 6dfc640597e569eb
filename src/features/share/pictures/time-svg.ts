import { createElement } from 'react';
import { PrintedTime, type PrintedTimeProps } from '../../../ui/views/time/printed-time';
import type { Easel } from './easel';
import { type PrintLook, printer } from './printed';

/** Draws a part of a run as an SVG file with one page. */
export const timeFile = (part: PrintedTimeProps, look: PrintLook, easel: Easel): string =>
  printer(look, easel)(createElement(PrintedTime, part));
