import type { ProtocolEntry } from '../../engine/contract/entry';
import type { Carrier } from '../../engine/lessons/carrier';
import type { AnyTrace } from '../../engine/runs/any-trace';
import { foresee } from '../../engine/runs/foresee';
import { openScenario } from '../../engine/runs/opening';
import type { Parts } from '../../engine/scenario/parts';
import { reopen } from '../../engine/sharing/reopen';
import { readTrace } from '../../engine/trace-formats/read-trace';
import { lastUnnamedRevision } from '../../engine/trace-formats/version';

/** Computes what the page will play. Only the calls matter: the page reports the mistakes of a file itself. */
export async function rehearse(carrier: Carrier, entries: readonly ProtocolEntry[]): Promise<void> {
  for (const trace of await tracesOf(carrier, entries)) {
    const entry = entries.find(({ protocol }) => protocol.id === trace.protocol.id);
    if (entry && trace.setup.code) foresee(trace, entry);
  }
}

async function tracesOf(carrier: Carrier, entries: readonly ProtocolEntry[]): Promise<readonly AnyTrace[]> {
  switch (carrier.type) {
    case 'saved': {
      const { beside, ...first } = carrier.saved;
      return (beside ? [first, beside] : [first]).flatMap((saved) => {
        const opened = reopen(saved, { entries, scenarios: [] });
        return opened.ok ? opened.run.branches.map(({ trace }) => trace) : [];
      });
    }
    case 'trace': {
      const read = readTrace(carrier.text, entries);
      return read.ok ? [read.trace] : [];
    }
    case 'scenario': {
      const { cutScenario } = await import('../../engine/scenario/front-matter');
      const cut = cutScenario({ file: '', text: carrier.text });
      return cut.ok ? runOf(cut.parts, entries) : [];
    }
    case 'tasks': {
      const { cutScenario } = await import('../../engine/scenario/front-matter');
      return carrier.tasks.flatMap(({ scenario: text, revision = null }) => {
        const cut = text === undefined ? null : cutScenario({ file: '', text }, { revision });
        if (!cut?.ok || cut.parts.fields.code === undefined) return [];
        const { fields } = cut.parts;
        const named = String(revision ?? fields.revision ?? lastUnnamedRevision);
        return runOf({ ...cut.parts, fields: { ...fields, revision: named } }, entries);
      });
    }
    case 'lessons': {
      const { performLesson } = await import('../../engine/lessons/perform-lesson');
      const { lessons, protocols, scenarios, questions } = carrier;
      const ordered = protocols.flatMap((id) => entries.filter(({ protocol }) => protocol.id === id));
      return lessons
        .map((lesson) => performLesson(lesson, { entries: ordered, scenarios, questions }))
        .flatMap((performed) => (performed.ok ? performed.value.stops : []))
        .flatMap((stop) => ('second' in stop ? [stop.stretch.trace, stop.second.trace] : [stop.stretch.trace]));
    }
  }
}

function runOf(parts: Parts, entries: readonly ProtocolEntry[]): readonly AnyTrace[] {
  const opened = openScenario({ id: '', parts }, { entries });
  return opened.ok ? [opened.trace] : [];
}
