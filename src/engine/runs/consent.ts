import type { Code, RunCode, Sandbox } from '../kernel/code';

/** The only way by which code runs on the page. It refuses all code that has not been admitted, whoever asks. */
export interface Gate {
  readonly sandbox: Sandbox;
  isAdmitted(code: Code): boolean;
  admittedCodes(): readonly Code[];
  /** Call it only after a click of the user, and after a worker has survived the code. It holds until the page closes. */
  admit(code: Code, run: RunCode): void;
  /** The result of `open`, and the first code that was refused in it. Nobody is asked. */
  attempt<T>(open: () => T): Attempt<T>;
  /** Repeats `open` until it meets no code that is not admitted. Null if `ask` does not admit one. If `open` pauses, it must give its later parts to `watch`. */
  opening<T>(open: (watch: Watch) => T | Promise<T>, ask: (code: Code) => Promise<void>): Promise<T | null>;
  /** Shows the code to the user, who may admit it. `scenario` is the text in which the user has typed it. */
  ask(code: Code, scenario?: string): Promise<void>;
  askWith(dialog: Gate['ask']): void;
  /** The listener gets the code that is refused outside of `attempt` and `opening`. */
  onRefusal(listener: (code: Code) => void): void;
}

export type Watch = <T>(part: () => T) => T;

interface Attempt<T> {
  readonly result: T;
  readonly refused: Code | undefined;
}

export const keyOfCode = ({ rule, source }: Code): string => JSON.stringify([rule, source]);

export function createGate(): Gate {
  const admitted = new Map<string, { readonly code: Code; readonly run: RunCode }>();
  let report = (_code: Code): void => {};
  let showDialog: Gate['ask'] = async () => {};
  const isAdmitted = (code: Code): boolean => admitted.has(keyOfCode(code));

  function attempt<T>(open: () => T): Attempt<T> {
    const usual = report;
    const refused: Code[] = [];
    report = (code) => void refused.push(code);
    try {
      const result = open();
      return { result, refused: refused[0] };
    } finally {
      report = usual;
    }
  }

  return {
    isAdmitted,
    admittedCodes: () => [...admitted.values()].map(({ code }) => code),
    attempt,
    sandbox(code) {
      if (!isAdmitted(code)) report(code);
      return admitted.get(keyOfCode(code))?.run ?? null;
    },
    admit: (code, run) => void admitted.set(keyOfCode(code), { code, run }),
    async opening(open, ask) {
      for (;;) {
        const met: Code[] = [];
        const watch: Watch = (part) => {
          const { result, refused } = attempt(part);
          if (refused !== undefined) met.push(refused);
          return result;
        };
        const result = await watch(() => open(watch));
        const [refused] = met;
        if (refused === undefined) return result;
        await ask(refused);
        if (!isAdmitted(refused)) return null;
      }
    },
    ask: (code, scenario) => showDialog(code, scenario),
    askWith(dialog) {
      showDialog = dialog;
    },
    onRefusal(listener) {
      report = listener;
    },
  };
}

export const gate = createGate();
