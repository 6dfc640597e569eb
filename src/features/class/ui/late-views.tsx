import type { ComponentType, JSX } from 'react';
import { framed } from '../../../ui/late/framed';
import { late } from '../../../ui/late/late';

const InPlace = ({ children }: { readonly children: JSX.Element }): JSX.Element => children;

const styled = <Props extends object>(load: () => Promise<ComponentType<Props>>) =>
  late(
    framed(load, async () => (await import('./class-styles')).ClassStyles),
    InPlace,
  );

export const ClassTalk = styled(async () => (await import('./class-talk')).ClassTalk);
export const MomentCode = styled(async () => (await import('./moment-code')).MomentCode);
