import type { JSX } from 'react';
import type { RouteTo } from '../../../state/page/route';
import { QuestionSheet } from './question-sheet';

export const QuestionsScreen = ({ list }: RouteTo<'questions'>): JSX.Element => (
  <QuestionSheet key={list} isAll={list === 'all'} />
);
