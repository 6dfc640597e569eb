import { createStore } from 'zustand/vanilla';
import type { Diagnostic } from '../../../engine/scenario/problem';
import { type PictureFile, withPicturesThatFit } from '../model/add-pictures';
import { changed } from '../model/draft';
import { draftIn, keep } from './lecture-actions';
import { scalePicture } from './scale-picture';
import type { Desk } from './use-desk';

interface Outcome {
  /** The id of the lecture. */
  readonly id: string | null;
  readonly isBusy: boolean;
  /** Names of files. */
  readonly unreadable: readonly string[];
  readonly leftOut: readonly string[];
  readonly problem: Diagnostic | null;
}

const nothing: Outcome = { id: null, isBusy: false, unreadable: [], leftOut: [], problem: null };

/** What became of the last pictures. The user can open another stop while they are scaled. */
export const pictureOutcome = createStore<Outcome>()(() => nothing);

/** Scales and stores pictures, and then adds them to the lecture as it is by then. */
export async function takePictures(desk: Desk, id: string, at: number, files: readonly File[]): Promise<void> {
  pictureOutcome.setState({ ...nothing, id, isBusy: true });
  const pictures: PictureFile[] = [];
  const unreadable: string[] = [];
  // One at a time, because a decoded photo takes about 50 MB.
  for (const file of files)
    await scalePicture(file).then(
      (source) => pictures.push({ name: file.name, source }),
      () => unreadable.push(file.name),
    );
  await desk.store.getState().storePictures(pictures.map(({ source }) => source));
  const draft = draftIn(desk, id);
  if (!draft?.ok) return pictureOutcome.setState(nothing);
  const { lecture, leftOut } = withPicturesThatFit(draft.value.lecture, pictures, at, desk.main.getState().language);
  const problem = lecture === draft.value.lecture ? null : keep(desk, id, changed(draft.value, lecture, null));
  pictureOutcome.setState({ id, isBusy: false, unreadable, leftOut, problem });
}
