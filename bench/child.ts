import { measureCheck, measureCount } from './cases/checker';
import { measureClass, serveRelay } from './cases/class';
import { measureClients } from './cases/clients';
import { measureEngine } from './cases/engine';
import { measureChart, measureChartMemory } from './cases/experiment';
import { measureExportSize } from './cases/export-size';
import { measureGrowth } from './cases/growth';
import { measureIdleHour } from './cases/idle-hour';
import { measureJoining, measureTellingClients } from './cases/joining';
import { measureOpenLink } from './cases/open-link';
import { profileEngine } from './cases/profile';
import { measureProtocol } from './cases/protocol';
import { measureRetained } from './cases/retained';
import { measureSeek } from './cases/seek';

const tasks = {
  engine: measureEngine,
  clients: measureClients,
  joining: measureJoining,
  tellingClients: measureTellingClients,
  class: measureClass,
  relay: serveRelay,
  count: measureCount,
  check: measureCheck,
  profile: profileEngine,
  protocol: measureProtocol,
  retained: measureRetained,
  idleHour: measureIdleHour,
  seek: measureSeek,
  growth: measureGrowth,
  exportSize: measureExportSize,
  openLink: measureOpenLink,
  chart: measureChart,
  chartMemory: measureChartMemory,
};
type Tasks = typeof tasks;
export type TaskName = keyof Tasks;
export type Input<K extends TaskName> = Parameters<Tasks[K]>[0];
export type Output<K extends TaskName> = Awaited<ReturnType<Tasks[K]>>;

// This process makes one measurement, so that no earlier one can disturb it.
const { task, input }: { readonly task: TaskName; readonly input: never } = JSON.parse(process.argv[2] ?? '');
process.send?.(await tasks[task](input));
process.disconnect?.();
