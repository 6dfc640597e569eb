import { describe, expect, it } from 'vitest';
import { type Memory, noMemory } from '../../player/memory';
import type { Question } from '../../study/question';
import { itemFor, questionOf } from '../../study/round';
import { continuePractice, practiseOne, record, sequelOf } from './study-actions';
import { changeRound, createStudyStore, practice, show, showList } from './study-store';

function memoryWith(saved: Readonly<Record<string, string>> = {}): Memory {
  const texts = new Map(Object.entries(saved));
  return { read: (key) => texts.get(key) ?? null, write: (key, text) => void texts.set(key, text) };
}
const attemptAt = (at: number) => ({ question: 'a', seed: 1, at, isRight: true, said: 0 });

describe('the study mode', () => {
  it('has its screen and the answers from all tabs after a reload', () => {
    const memory = memoryWith();
    const [one, other] = [createStudyStore(memory), createStudyStore(memory)];
    show(one, { type: 'all' });
    one.setState({ topic: 'raft' });
    record(one, attemptAt(1));
    record(other, attemptAt(2));
    expect(createStudyStore(memory).getState()).toMatchObject({
      ...{ screen: { type: 'all' }, list: 'all', topic: 'raft' },
      progress: { attempts: [{ at: 1 }, { at: 2 }] },
    });
  });

  it('does not overwrite progress that it cannot read', () => {
    const memory = memoryWith({ progress: '{"version":2}' });
    record(createStudyStore(memory), attemptAt(1));
    expect(memory.read('progress.unreadable')).toBe('{"version":2}');
  });

  it('finishes the short list before it goes on, and says when it does', () => {
    const store = createStudyStore(memoryWith());
    const questions = [
      { id: 'a', first: 1 },
      { id: 'b', first: null },
    ] as Question[];
    const study = { store, questions, now: () => 2 };
    expect(sequelOf(study)).toEqual({ next: ['a'], isBeyond: false });
    record(store, attemptAt(1));
    expect(sequelOf(study)).toEqual({ next: ['b'], isBeyond: true });
  });

  it('suggests other questions after a round, before those that the user has just missed', () => {
    const store = createStudyStore(memoryWith());
    const questions = ['a', 'b'].map((id, i) => ({ id, first: i + 1 })) as Question[];
    record(store, { ...attemptAt(1), isRight: false });
    changeRound(store, practice, { assignment: null, items: [itemFor('a/1')], position: 1 });
    expect(sequelOf({ store, questions, now: () => 2 }).next).toEqual(['b']);
  });

  it('drops a question from the round that the user has picked and only looked at', () => {
    const store = createStudyStore(memoryWith());
    const items = [{ ...itemFor('a/1'), result: { at: 1, isRight: true } }, itemFor('b/1')];
    changeRound(store, practice, { assignment: null, items, position: 1 });
    const listed = () => store.getState().rounds[practice]?.items.map(questionOf);
    for (const question of ['c', 'd']) practiseOne({ store, questions: [], seed: () => 1 }, question);
    expect(listed()).toEqual(['a', 'd', 'b']);
    continuePractice({ store });
    expect(listed()).toEqual(['a', 'b']);
  });

  it('keeps the open questions of a round when the user picks another one', () => {
    const store = createStudyStore(memoryWith());
    const items = [{ ...itemFor('a/1'), result: {} as never }, itemFor('b/1')];
    changeRound(store, practice, { assignment: null, items, position: 1 });
    practiseOne({ store, questions: [], seed: () => 1 }, 'c');
    const round = store.getState().rounds[practice];
    expect([round?.items.map(questionOf), round?.position]).toEqual([['a', 'c', 'b'], 1]);
  });

  it('stays in the chosen topic, also if a round of another one is open', () => {
    const store = createStudyStore(memoryWith());
    const questions = Object.entries({ a: 'election', b: 'raft', c: 'raft' }).map(([id, topic]) => ({ id, topic }));
    const items = [{ ...itemFor('d/1'), result: {} as never }, itemFor('a/1')];
    changeRound(store, practice, { assignment: null, items, position: 1 });
    store.setState({ list: 'all', topic: 'raft' });
    const study = { store, questions: questions as Question[], seed: () => 1, now: () => 2 };
    practiseOne(study, 'b');
    expect(store.getState().rounds[practice]?.items.map(questionOf)).toEqual(['b']);
    expect(sequelOf(study).next).toEqual(['c']);
    const own = [{ ...itemFor('b/1'), result: {} as never }, itemFor('b/2')];
    changeRound(store, practice, { assignment: null, items: own, position: 1 });
    practiseOne(study, 'c');
    expect(store.getState().rounds[practice]?.items.map(questionOf)).toEqual(['b', 'c', 'b']);
  });

  it('looks for the last question only on the way back to a list', () => {
    const store = createStudyStore(memoryWith());
    showList(store);
    expect(store.getState().hasReturned).toBe(true);
    show(store, { type: 'all' });
    expect(store.getState().hasReturned).toBe(false);
  });

  it('warns if the browser saves nothing', () => {
    const store = createStudyStore(noMemory);
    record(store, attemptAt(1));
    expect(store.getState().notice?.id).toBe('study.notSaved');
  });
});
