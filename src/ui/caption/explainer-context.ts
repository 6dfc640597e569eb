import { createContext, useContext } from 'react';
import type { Explainer } from '../../engine/contract/describe';
import type { ProtocolTypes } from '../../engine/kernel/protocol';

/** The questions and answers of the current protocol. The app provides them. */
export const ExplainerContext = createContext<Explainer<ProtocolTypes> | null>(null);

const silent = { questions: () => [], otherwise: null };

/** Without a provider, there are no questions. */
export const useExplainer = (): Explainer<ProtocolTypes> | typeof silent => useContext(ExplainerContext) ?? silent;
