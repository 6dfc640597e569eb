import { memoryOver } from '../memory';
import type { Route } from '../route';
import { placeOf } from '../routes';

const tab = memoryOver(() => window.sessionStorage);

/** Whether this tab was presenting this lesson. A clicker cannot choose “Present” again after a reload. Earlier releases wrote `yes`. */
export const wasOnAir = (route: Route): boolean => ['yes', placeOf(route)].includes(tab.read('class.onAir') ?? '');
export const setOnAir = (route: Route | null): void => tab.write('class.onAir', route === null ? 'no' : placeOf(route));
