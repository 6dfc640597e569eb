import type { JSX } from 'react';
import { openData } from './files';
import { useStudy } from './use-study';

export function OpenFiles({ label }: { readonly label: string }): JSX.Element {
  const study = useStudy();
  return (
    <label className="study-link">
      {label}
      <input
        type="file"
        multiple
        className="visually-hidden"
        data-testid="study-open"
        onChange={({ target }) =>
          target.files?.length &&
          void openData(study, [...target.files]).then(() => Object.assign(target, { value: '' }))
        }
      />
    </label>
  );
}
