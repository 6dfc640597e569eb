/**
 * A `vote` names a candidate or says Yes, and a `veto` is the vote No. A `ballot` is an attempt to get votes.
 * `yes` and `no` are all other answers.
 */
export type TokenForm =
  'vote' | 'veto' | 'ballot' | 'entry' | 'yes' | 'no' | 'question' | 'notice' | 'request' | 'truncate' | 'snapshot';
