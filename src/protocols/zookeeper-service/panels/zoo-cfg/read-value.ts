import type { NumberSetting } from '../../../shared/settings';
import { settings } from '../../../zookeeper/explain/dialect/setup-reader';
import { numbersFor } from '../../explain/dialect/setup-reader';
import { isWord } from '../../model/server/four-letter-words';
import { defaultFeatures, type Feature } from '../../model/state';
import { expectedId, type Findings } from './findings';
import { wordsOf } from './keys';
import type { Property } from './properties';
import { filled, gap } from './templates';

/** The value without quotes, and without a comment after it. Tutorials have both, but ZooKeeper knows neither. */
export function bare(property: Property, { notes }: Findings): Property {
  const { line, key } = property;
  const text = filled(property.value);
  const value = (text.split(/\s#|\b#|\s\/\/|\(/, 1)[0] ?? '').trim().replace(/^(["'])(.*)\1$/, '$2');
  if (value !== text) notes.push({ line, id: 'whole', values: { key, value } });
  return { line, key, value };
}

/** The value of a setting for the front matter of a scenario, where its name is `name`. Undefined means the default. */
export function readValue(name: string, property: Property, findings: Findings): unknown {
  const { line, key, value } = property;
  if (value.includes(gap)) return void findings.notes.push({ line, id: 'gap', values: { key } });
  if (name in defaultFeatures) return readSwitch(name as Feature, property, findings);
  if (name === 'whitelist') return readWords(property, findings);
  if (name === 'snapshotSizeFactor') return readFactor(property, findings);
  if (name !== 'superDigest') return readNumber(name, property, findings);
  return value.split(':').length === 2 ? value : void findings.notes.push({ line, id: 'unused', values: { key } });
}

/** QuorumPeerConfig reads these itself, and refuses a wrong value. The others become system properties, where it means the default. */
const checked = new Set([
  ...['tickTime', 'initLimit', 'syncLimit', 'minSessionTimeout', 'maxSessionTimeout', 'maxClientCnxns'],
  ...['standaloneEnabled', 'reconfigEnabled', 'localSessionsEnabled', 'localSessionsUpgradingEnabled'],
]);

function unreadable({ line, key, value }: Property, expected: string, { mistakes, notes }: Findings): undefined {
  if (checked.has(key)) mistakes.push({ line, found: value, expected });
  else notes.push({ line, id: 'unreadable', values: { key, value } });
}

function readSwitch(name: Feature, property: Property, findings: Findings): string | undefined {
  const { line, key, value } = property;
  const words = wordsOf(name);
  // ZooKeeper compares `yes` and `no` letter by letter.
  const isExact = words[0] === 'yes';
  const found = ['on', 'off'][words.indexOf(isExact ? value : value.toLowerCase())];
  if (found !== undefined) return found;
  if (checked.has(key)) return unreadable(property, `scenario.oneOf ${words.join(', ')}`, findings);
  return void findings.notes.push({ line, id: 'switch', values: { key, on: words[0], off: words[1] } });
}

/** Null stands for all words. */
function readWords({ line, value }: Property, { notes }: Findings): readonly string[] | null {
  const list = [...new Set(value.split(',').flatMap((word) => word.trim() || []))];
  if (list.includes('*')) return null;
  const others = list.filter((word) => !isWord(word));
  if (others.length > 0) notes.push({ line, id: 'words', values: { value: others.join(', ') } });
  return list.filter(isWord);
}

/** ZKDatabase takes no factor above 1. Every negative one means the same. */
function readFactor(property: Property, findings: Findings): number | undefined {
  const factor = Number(property.value.replace(/[df]$/i, '') || Number.NaN);
  if (factor <= 1) return factor < 0 ? -1 : Number(factor.toFixed(6));
  return unreadable(property, '', findings);
}

const { tickTime, initLimit, syncLimit, snapCount, commitLogCount } = settings;
const limits: Readonly<Record<string, NumberSetting>> = {
  tickTime,
  initLimit,
  syncLimit,
  snapCount,
  commitLogCount,
  ...numbersFor(0),
};
const largestInt = 2 ** 31 - 1;

function readNumber(name: string, property: Property, findings: Findings): number | undefined {
  const { line, key, value } = property;
  const number = checked.has(key) || name === 'commitLogCount' ? decimal(value) : decoded(value);
  const least = name === 'tickTime' ? 1 : -largestInt - 1;
  if (!(number >= least && number <= largestInt))
    return unreadable(property, expectedId(name === 'tickTime' ? 'tick' : 'number'), findings);
  const isUnset = name.endsWith('SessionTimeout') ? number === -1 : name.endsWith('Limit') && number === 0;
  if (isUnset) return undefined;
  return name === 'maxClientCnxns' && number < 0 ? 0 : within(number, limits[name], { line, key, value }, findings);
}

/** The nearest number that the simulation can use. */
export function within(
  number: number,
  { from, to }: { readonly from: number; readonly to: number } = { from: number, to: number },
  { line, key, value }: Property,
  { notes }: Findings,
): number {
  const used = Math.min(to, Math.max(from, number));
  if (used !== number) notes.push({ line, id: 'range', values: { key, value, used: String(used) } });
  return used;
}

/** Integer.parseInt. */
export const decimal = (text: string): number => (/^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN);

/** Integer.decode, which reads system properties. */
function decoded(text: string): number {
  const [, sign, hex, octal, digits] = /^([+-]?)(?:(?:0x|#)([\da-f]+)|(0[0-7]*)|([1-9]\d*))$/i.exec(text) ?? [];
  return Number.parseInt(`${sign}${hex ?? octal ?? digits}`, hex ? 16 : octal ? 8 : 10);
}
