import type { JSX } from 'react';
import { buttonClass } from '../../../ui/controls';
import type { Titled } from '../model/homework';
import { openData } from './files';
import { useStudy } from './use-study';

interface OpenFilesProps {
  readonly label: string;
  /** The homework that the teacher is making. */
  readonly drafted?: Titled | null;
}

export function OpenFiles({ label, drafted = null }: OpenFilesProps): JSX.Element {
  const study = useStudy();
  return (
    <label className={buttonClass()}>
      {label}
      <input
        type="file"
        multiple
        className="visually-hidden"
        data-testid="study-open"
        onChange={({ target }) =>
          target.files?.length &&
          void openData(study, [...target.files], drafted).then(() => Object.assign(target, { value: '' }))
        }
      />
    </label>
  );
}
