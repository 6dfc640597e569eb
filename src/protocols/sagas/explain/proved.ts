import { type ProvedTexts, textIds } from '../../shared/faults/only-proved';

export const proved: ProvedTexts = {
  kept: [
    ...textIds('sagas.story.key.', 'begun confirming refused cancelling compensated rejected applied'),
    ...textIds('sagas.story.', 'waits.because inOutbox.because result.cancelled'),
    ...textIds(
      'sagas.story.why.',
      'begun compensated tried released refused cancelling empty repeated retried cancelled placed delivered seen rejected',
    ),
  ],
  // The amount can have been frozen on a disk that is gone.
  headlines: { 'sagas.milestone.confirmed': 'sagas.story.stated.confirmed' },
};
