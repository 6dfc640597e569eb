import type { AddOns } from '../../../../ui/views/add-ons';
import { ClientLanes } from './client-lanes';
import { spaced } from './spaced';
import { Tools } from './tools';
import './add-ons.css';

export const addOns: AddOns = { Tools, Lanes: ClientLanes, spaced };
