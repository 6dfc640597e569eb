import type { JSX, ReactNode } from 'react';
import './form-and-answer.css';

/** The fields of a question beside its answer. On a phone and in a talk, they stand above it. */
export const FormAndAnswer = ({
  fields,
  children,
}: {
  readonly fields: ReactNode;
  readonly children: ReactNode;
}): JSX.Element => (
  <div className="checker-desk">
    <div className="checker-form" data-testid="check-form">
      {fields}
    </div>
    {children}
  </div>
);
