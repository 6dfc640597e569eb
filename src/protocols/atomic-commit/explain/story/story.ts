import type { Claim, Story } from '../../../../kernel/story';
import { nameIn } from '../../../../kernel/world';
import type { AtomicCommit } from '../../model/state';
import { lastActClaims } from './acts';
import { brokenClaims, lastingDamage } from './broken';
import { type CommitPast, courseOf } from './course';
import { newsOf } from './news';
import { say } from './parts';
import { period } from './period';
import { place } from './place';
import { blockedClaims, idleClaim, readerClaims } from './standing';
import { tallies } from './tallies';
import { tokens } from './tokens';
import { write } from './write';

export const story: Story<AtomicCommit> = { claims, place, tokens, tallies, period, sequel, write, endings };

function endings({ type }: AtomicCommit['request']) {
  return type === 'transfer' ? { ok: say('ending.ok'), error: say('ending.error') } : null;
}

/**
 * What is broken or blocked, and the newest event: an act of the user or a milestone of the transaction. Of claims that
 * became true in the same step, the page says the first.
 */
function claims(past: CommitPast): readonly Claim[] {
  const course = courseOf(past);
  const { claims: acts, step: acted } = lastActClaims(past);
  const readers = readerClaims(past, course?.from ?? 0);
  if (course === null) return acts.length + readers.length === 0 ? [idleClaim(past)] : [...acts, ...readers];
  const news = newsOf(past, course);
  const isNews = news !== null && news.step >= acted;
  const damage = lastingDamage(past, course);
  const newest = [...(isNews ? [{ ...news.claim, step: news.step }] : acts), ...readers];
  // An alarm hides the news of its step, even if that is its cause.
  const blindAnswer = blindAnswers.includes(news?.claim.because?.id ?? '') ? news?.claim.because : null;
  const found = [
    ...brokenClaims(past, course).map((alarm) => ({ ...alarm, because: blindAnswer ?? alarm.because })),
    ...blockedClaims(past),
    ...(damage === null ? newest : newest.map((each) => ({ ...each, because: damage, tone: 'broken' as const }))),
  ];
  return found.map((claim) => onItsBasis(claim, past.setup.rulesOff));
}

/** The coordinator has answered a question without a record. */
const blindAnswers = ['presumed', 'forgotten'].map((id) => say(`claim.answered.${id}`).id);

/** For each rule, the reasons that only it makes true. */
const bases: Readonly<Record<string, readonly string[]>> = {
  // They say that everybody has said Yes. Without the rule, a majority is enough.
  'commit-needs-all-yes': [
    ...['precommits.skeen', 'precommitted.skeen.because', 'dies.telling.book', 'dies.telling.skeen'],
    ...['leads.commit.because', 'last.precommitted', 'returns.precommitted.because'],
  ],
  'precommit-before-commit': ['commit.because'],
};

function onItsBasis(claim: Claim, rulesOff: readonly string[]): Claim {
  const rule = rulesOff.find((each) => bases[each]?.some((id) => say(`claim.${id}`).id === claim.because?.id));
  return rule === undefined ? claim : { ...claim, because: say(`claim.off.${rule}`) };
}

/** Nobody has asked for anything yet: a client transfers money. */
function sequel(past: CommitPast): readonly string[] {
  return courseOf(past) === null ? [`${nameIn(past, past.setup.config.coordinator)} transfer 10`] : [];
}
