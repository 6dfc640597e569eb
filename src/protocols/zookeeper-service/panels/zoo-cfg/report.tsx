import type { JSX } from 'react';
import { expectedSentence } from '../../../../engine/contract/dialect';
import { useWords } from '../../../../engine/i18n/use-words';
import { serverName } from '../../../zookeeper/explain/dialect/server-names';
import { clipped } from '../../explain/overview';
import { isStandalone } from '../../model/tree/members';
import { usePanelWords } from '../use-panel-words';
import type { Mistake, Note } from './findings';
import type { ReadZooCfg } from './read-zoo-cfg';

/** A wrong file can have a mistake in every line, and a line can be very long. */
const [mostRemarks, mostIgnored, longestValue] = [20, 30, 80];

interface Remark {
  readonly line: number | null;
  readonly text: string;
}

interface ReportProps {
  readonly read: ReadZooCfg;
  goTo(line: number): void;
}

/** Which servers a file starts or why it starts none, and where the simulation departs from it. */
export function Report({ read, goTo }: ReportProps): JSX.Element {
  const t = useWords();
  const say = usePanelWords();
  const ofNote = ({ line, id, values }: Note): Remark => {
    const short = Object.entries(values).map(([name, value]) => [
      name,
      typeof value === 'string' && name !== 'ids' ? clipped(value, longestValue) : value,
    ]);
    return { line, text: say(`zoo-cfg.note.${id}`, Object.fromEntries(short)) };
  };
  const ofMistake = ({ line, found, expected }: Mistake): Remark => ({
    line,
    text: say(found === '' ? 'missing' : 'wrong', {
      found: clipped(found, longestValue),
      expected: t(expectedSentence(expected)),
    }),
  });
  const notes = <Remarks kind="hint" list={read.notes} remarkOf={ofNote} goTo={goTo} />;
  if (!read.ok)
    return (
      <>
        <Remarks kind="problem" list={read.mistakes} remarkOf={ofMistake} goTo={goTo} />
        <Remarks kind="problem" list={read.obstacles} remarkOf={ofNote} goTo={goTo} />
        {notes}
      </>
    );
  const { config } = read.setup;
  const [voters, observers] = [config.voters, config.observers].map((ids) => ids.map(serverName).join(', '));
  const kind = isStandalone(config) ? 'alone' : observers === '' ? 'voters' : 'observers';
  const ignored = read.ignored.slice(0, mostIgnored).map((key) => clipped(key, longestValue));
  const names = [...ignored, ...(read.ignored.length > mostIgnored ? ['…'] : [])].join(', ');
  return (
    <>
      <p>{say(`zoo-cfg.starts.${kind}`, { voters: voters ?? '', observers: observers ?? '' })}</p>
      {notes}
      {names === '' ? null : <p className="hint">{say('zoo-cfg.ignored', { names })}</p>}
    </>
  );
}

interface RemarksProps<T> extends Pick<ReportProps, 'goTo'> {
  readonly kind: 'problem' | 'hint';
  readonly list: readonly T[];
  remarkOf(item: T): Remark;
}

function Remarks<T>({ kind, list, remarkOf, goTo }: RemarksProps<T>): JSX.Element {
  const say = usePanelWords();
  const remarks = list.slice(0, mostRemarks).map(remarkOf);
  return (
    <div className={kind}>
      {[...new Map(remarks.map((each) => [`${each.line} ${each.text}`, each]))].map(([key, { line, text }]) =>
        line === null ? (
          <p key={key}>{text}</p>
        ) : (
          <button key={key} type="button" onClick={() => goTo(line)}>
            {say('zoo-cfg.mistake', { line, problem: text })}
          </button>
        ),
      )}
      {list.length > mostRemarks ? <p>{say('more', { count: list.length - mostRemarks })}</p> : null}
    </div>
  );
}
