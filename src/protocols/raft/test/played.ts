import { playedIn } from '../../shared/test/played';
import { raftEntry } from '../entries';

export const played = (text: string) => playedIn(raftEntry, text);
