import type { JSX } from 'react';
import { useWords } from '../../../../../engine/i18n/use-words';
import type { Sheet, SheetProps } from '../../../../../ui/panels/sheet';
import { SheetFrame } from '../../../../../ui/views/inside/parts';
import type { ZooKeeper } from '../../../model/state';
import { EmptySheet } from '../empty-sheet';
import { catchUpOf } from './catch-up';
import { descriptionOf } from './catch-up-texts';
import { NarrowCatchUp } from './narrow-catch-up';
import { WideCatchUp } from './wide-catch-up';

export const catchUpSheet: Sheet<ZooKeeper> = { id: 'catch-up', labelId: 'zookeeper.sheet.catch-up', Drawing };

const source = 'LearnerHandler.syncFollower';

function Drawing(props: SheetProps<ZooKeeper>): JSX.Element {
  const t = useWords();
  if (props.world.processes.length === 1)
    return (
      <EmptySheet canvas={props} heading={t(catchUpSheet.labelId)} source={source} text={t('inside-catch-up.alone')} />
    );
  const data = catchUpOf(props);
  const heading = t('inside-catch-up.heading');
  if (data === null)
    return <EmptySheet canvas={props} heading={heading} source={source} text={t('inside-catch-up.noLeader')} />;
  const Layout = props.isNarrow ? NarrowCatchUp : WideCatchUp;
  return (
    <SheetFrame canvas={props} heading={heading} source={source} description={descriptionOf(t, data)}>
      <Layout {...props} data={data} />
    </SheetFrame>
  );
}
