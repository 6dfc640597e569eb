import { type JSX, useEffect, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { factsOf } from '../../../state/page/routes';
import { useOpenDialog, usePage } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';
import { Button, Notice } from '../../../ui/controls';
import { Dialog } from '../../../ui/controls/dialog';
import { CopyField } from '../../../ui/files/copy-field';
import { isLocal } from '../../../ui/files/is-local';
import { EmbedFields } from './embed-fields';
import type { MadeLink, SharePorts } from './ports';
import './share-dialog.css';

/** A link to what the dialog covers. */
export function ShareDialog({ ports }: { readonly ports: SharePorts }): JSX.Element {
  const t = useWords();
  const place = usePage(({ where }) => where.route);
  if (factsOf(place).frame !== 'course') return <ShareRun ports={ports} />;
  const file = ports.fileFor(place);
  if (file?.reason === 'pictures')
    return (
      <Dialog id="share" title={t('course.share.title')}>
        <Notice tone="warning" role="alert">
          {t('lecture.overLink')}
        </Notice>
        <Button kind="primary" data-testid="share-file" onClick={file.save}>
          {t('lecture.saveForStudents')}
        </Button>
      </Dialog>
    );
  const link = ports.linkTo(place);
  return (
    <Dialog id="share" title={t('course.share.title')}>
      <p>{t('course.share.about', { view: place.screen })}</p>
      <CopyField id="link" label={t('share.link')} text={link} isCopied />
      {file && (
        <Notice tone="warning" data-testid="share-without-pdf">
          {t('lecture.linkWithoutPdf')}{' '}
          <Button data-testid="share-file" onClick={file.save}>
            {t('lecture.saveForStudents')}
          </Button>
        </Notice>
      )}
      {isLocal(link) && (
        <Notice tone="warning" role="alert">
          {t('course.share.local')}
        </Notice>
      )}
    </Dialog>
  );
}

/** A link to the current view, and the HTML to embed it in another page. */
function ShareRun({ ports }: { readonly ports: SharePorts }): JSX.Element {
  const t = useWords();
  const open = useOpenDialog();
  // The link for the moment when the dialog opened. Null until it is ready.
  const [made, setMade] = useState<MadeLink | null>(null);
  useEffect(() => void ports.link().then(setMade), [ports]);
  return (
    <Dialog
      id="share"
      title={t('share.title')}
      footer={
        <>
          <Button data-testid="share-to-lecture" onClick={() => open('lecture')}>
            {t('story.addToLecture')}
          </Button>
          <Button onClick={() => open('export')}>{t('find.export')}</Button>
        </>
      }
    >
      {made === null ? <p role="status">{t('share.making')}</p> : <Made made={made} ports={ports} />}
    </Dialog>
  );
}

/** The link, and what it contains. */
export function Made({ made, ports }: { readonly made: MadeLink; readonly ports: SharePorts }): JSX.Element {
  const t = useWords();
  const title = usePlayer((state) => state.title);
  if (!made.ok) return <Notice tone="error">{t(made.problem)}</Notice>;
  const warnings = [...(isLocal(made.link) ? ['local'] : []), ...(made.isLong ? ['long'] : [])];
  return (
    <>
      <p>{t(made.isName ? 'share.name' : 'share.explanation')}</p>
      <CopyField id="link" label={t('share.link')} text={made.link} isCopied />
      {warnings.map((id) => (
        <Notice key={id} tone="warning" role="alert">
          {t(`share.${id}`, { count: made.link.length })}
        </Notice>
      ))}
      <EmbedFields link={made.link} title={title} ports={ports} />
    </>
  );
}
