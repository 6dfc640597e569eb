import type { TimeLayout } from '../../../../ui/views/time/time-layout';

/** The lanes of the servers move together. That makes room above each client for its session. */
export function spaced(layout: TimeLayout, processes: readonly { readonly kind: string }[]): TimeLayout {
  const { firstLane, pitch, bar, names, type } = layout;
  const clients = processes.filter(({ kind }) => kind === 'client').length;
  const near = Math.min(pitch, Math.max(bar + 3, type.name * 0.9));
  if (clients === 0 || names.length < processes.length) return layout;
  const far = near + ((pitch - near) * (processes.length - 1)) / clients;
  let top = firstLane;
  const tops = processes.map(({ kind }, i) => {
    if (i > 0) top += kind === 'client' ? far : near;
    return top;
  });
  const moved = names.map((name, i) => ({ ...name, y: name.y + (tops[i] ?? 0) - firstLane - i * pitch }));
  return { ...layout, tops, names: moved };
}
