import { isoText } from './calendar';
import { distinct } from './log';
import type { Report } from './report';

/** A report as `ensemble logs --format json` prints it. Programs rely on these fields. */
export function jsonOf(report: Report) {
  const { system, servers, reigns, outages, syncs, findings, alarms, connectionAlarms, quotes } = report;
  const places = (lines: readonly number[]): readonly string[] =>
    distinct(lines.flatMap((id) => quotes.get(id) ?? []).map(({ file, line }) => `${file}:${line}`));
  return {
    system,
    servers: servers.map(({ id, hasLog, clockMs }) => ({ id, hasLog, clockMs })),
    leaders: reigns.map(({ id, epoch, from, wonBy, ending, proof }) => ({
      id,
      epoch,
      from: isoText(from),
      wonBy,
      ended: ending?.lacksLogs ? 'unknown' : (ending?.cause ?? null),
      lines: places(proof.lines),
    })),
    outages: outages.map(({ from, to, plusMinusMs, lines }) => ({
      from: isoText(from),
      to: to === null ? null : isoText(to),
      plusMinusMs,
      lines: places(lines),
    })),
    syncs: syncs.map(({ id, epoch, mode, at, lines }) => ({ id, epoch, mode, at: isoText(at), lines: places(lines) })),
    findings: findings
      .flatMap(({ kind, id, others = [], proof }) =>
        [id, ...others].map((id) => ({ kind, id, lines: places(proof.lines) })),
      )
      .filter(({ kind, id }, i, all) => all.findIndex((each) => each.kind === kind && each.id === id) === i),
    unexplained: [...alarms, ...connectionAlarms].map(
      ({ kind, ids, peers, message, cause, count, at, until, proof }, i) => ({
        level: kind,
        ids,
        peers,
        message,
        cause,
        count,
        from: at === null ? null : isoText(at),
        to: until === null ? null : isoText(until),
        lines: places(proof.lines),
        diagnosed: i >= alarms.length,
      }),
    ),
  };
}
