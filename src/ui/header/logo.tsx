import type { JSX } from 'react';

export const Logo = (): JSX.Element => (
  <strong className="header-logo">
    <svg viewBox="0 0 18 18" aria-hidden="true">
      <circle fill="var(--e2)" cx="9" cy="3.4" r="3.4" />
      <circle cx="2.9" cy="8.6" r="2.6" />
      <circle cx="15.1" cy="8.6" r="2.6" />
      <circle cx="5.4" cy="15.2" r="2.6" />
      <circle cx="12.6" cy="15.2" r="2.6" />
    </svg>
    <span>Ensemble</span>
  </strong>
);
