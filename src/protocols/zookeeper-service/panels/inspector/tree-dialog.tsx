import type { JSX } from 'react';
import { Dialog } from '../../../../ui/controls/dialog';
import { late } from '../../../../ui/late/late';
import { usePanelWords } from '../use-panel-words';

const ZnodeBrowser = late(async () => (await import('../../../../ui/views/znodes/znodes-view')).ZnodeBrowser);

/** The view Znodes with more height than the band has. */
export function TreeDialog(): JSX.Element {
  return (
    <Dialog id="tree" title={usePanelWords()('tree')}>
      <div className="service-tree">
        <ZnodeBrowser isWide={false} wanted="/" />
      </div>
    </Dialog>
  );
}
