import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { usePage } from '../../../state/page/use-page';
import { Notice } from '../../../ui/controls';
import { Dialog } from '../../../ui/controls/dialog';
import { CopyField } from '../../../ui/files/copy-field';
import { LinkNote } from '../../../ui/files/link-note';
import { useLinkBase } from '../../../ui/files/public-address';
import type { SharePorts } from './ports';
import { WithFile } from './with-file';
import './share-dialog.css';

/** A link to a page of the course, and the same as one file. A run has these in Export. */
export function ShareDialog({ ports }: { readonly ports: SharePorts }): JSX.Element {
  const t = useWords();
  const place = usePage(({ where }) => where.route);
  const base = useLinkBase();
  const beyond = ports.beyondLink(place);
  const link = base === null || beyond === 'pictures' ? null : ports.linkTo(place, base);
  return (
    <Dialog id="share" title={t('course.share.title')}>
      <WithFile ports={ports} place={place}>
        {link !== null && <p>{t('course.share.about', { view: place.screen })}</p>}
        {link !== null && <CopyField id="link" label={t('share.link')} text={link} isCopied />}
        {link !== null && beyond === 'pdf' && (
          <Notice tone="warning" data-testid="share-without-pdf">
            {t('lecture.linkWithoutPdf')}
          </Notice>
        )}
        {beyond === 'pictures' ? <Notice tone="warning">{t('lecture.overLink')}</Notice> : <LinkNote link={link} />}
      </WithFile>
    </Dialog>
  );
}
