import variant from '@jitl/quickjs-wasmfile-release-sync';
import {
  DefaultIntrinsics,
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSHandle,
  type QuickJSWASMModule,
  Scope,
} from 'quickjs-emscripten-core';
import { type Code, type Failure, longestCode, type Returned, type RunCode } from '../kernel/code';
import { remembering } from './remembering';
import { hasTypes, positionalMistake, withoutExports } from './source-habits';

/** In pages of 64 kB. */
const memory = { initial: 256, maximum: 512 };
const stackBytes = 64 * 1024;
/** QuickJS asks after every 10,000 jumps and calls whether it may go on. */
const mostPolls = 100;
/** In characters, beyond twice the input. */
const longestAnswer = 10_000;
const longestMessage = 200;
const intrinsics = { ...DefaultIntrinsics, Date: false, RegExp: false };

/** Runs inside the sandbox, before the user's code. It gives the function that makes a call, from JSON to JSON. */
const prelude = `(({ parse, stringify }, { keys, assign }, { isArray }, Proxy, Error) => {
  delete Math.random;
  const get = (object, name) => {
    if (typeof name === 'symbol' || name === 'toJSON' || name in object) return object[name];
    throw assign(new Error(name), { inputs: keys(object).join(', ') });
  };
  const strict = (_, value) => (value && typeof value === 'object' && !isArray(value) ? new Proxy(value, { get }) : value);
  return (rule, input) => stringify(rule(parse(input, strict))) ?? '';
})(JSON, Object, Array, Proxy, Error)`;

/** What people expect of JavaScript. Printing does nothing, and chance and clocks say why they are missing. */
const standIns = `{
  const missing = (lacks, name) => {
    const refuse = () => { throw Object.assign(new Error(name), { lacks }); };
    return new Proxy(function () {}, { get: refuse, apply: refuse, construct: refuse });
  };
  Math.random = missing('chance', 'Math.random');
  globalThis.crypto = missing('chance', 'crypto');
  for (const name of ['Date', 'performance', 'Temporal', 'setTimeout', 'setInterval']) globalThis[name] = missing('clock', name);
  globalThis.console = new Proxy({}, { get: () => () => {} });
  globalThis.module = { exports: (globalThis.exports = {}) };
}`;

/**
 * Loads QuickJS. The code gets no function of the host, so it reaches nothing outside. Built-in loops such as `includes`
 * cannot be interrupted: try unknown code in a worker that can be ended.
 */
export async function loadSandbox(): Promise<(code: Code) => RunCode> {
  const quickJs = await newQuickJSWASMModuleFromVariant(
    newVariant(variant, { wasmMemory: new WebAssembly.Memory(memory) }),
  );
  const attempt: Attempt = (code, input, hasStandIns) => {
    if (code.source.length > longestCode) return { failure: { kind: 'tooLong', expected: String(longestCode) } };
    try {
      return Scope.withScope((scope) => call(quickJs, scope, code, input, hasStandIns));
    } catch (error) {
      // QuickJS itself has given up: the stack of the host is full, or there is no memory left to report an error.
      return { failure: { kind: error instanceof RangeError ? 'recursion' : 'memory' } };
    }
  };
  return remembering((code) => (input) => {
    const returned = tolerantly(attempt, code, input);
    const likelyCause = input !== null && code.source.length <= longestCode && positionalMistake(code, input);
    return likelyCause ? { ...returned, likelyCause } : returned;
  });
}

type Attempt = (code: Code, input: string | null, hasStandIns: boolean) => Returned;

/** Only code that fails gets the stand-ins. So other code cannot notice them, and old runs know how it has failed. */
function tolerantly(attempt: Attempt, code: Code, input: string | null): Returned {
  const strict = attempt(code, input, false);
  if (!('failure' in strict) || !['syntax', 'thrown'].includes(strict.failure.kind)) return strict;
  const returned = attempt({ ...code, source: withoutExports(code.source) }, input, true);
  const strictFailure = strict.failure;
  if ('failure' in returned && returned.failure.kind === 'syntax' && hasTypes(code.source, returned.failure.line ?? 0))
    return { failure: { ...returned.failure, kind: 'typeScript' }, strictFailure };
  return { ...returned, strictFailure };
}

/** Each call has a new runtime, so that it remembers nothing. */
function call(
  quickJs: QuickJSWASMModule,
  scope: Scope,
  { rule, source }: Code,
  input: string | null,
  hasStandIns: boolean,
): Returned {
  let polls = 0;
  const runtime = scope.manage(quickJs.newRuntime());
  runtime.setMaxStackSize(stackBytes);
  runtime.setInterruptHandler(() => ++polls > mostPolls);
  const context = scope.manage(runtime.newContext({ intrinsics }));
  const evaluate = (text: string, file: string) => scope.manage(context.evalCode(text, file, { type: 'global' }));
  const failed = (error: QuickJSHandle): Returned => ({ failure: failureOf(context.dump(error), polls > mostPolls) });

  const caller = evaluate(prelude, 'prelude').unwrap();
  if (hasStandIns) evaluate(standIns, 'prelude').unwrap();
  const defined = evaluate(source, 'code');
  if (defined.error) return failed(defined.error);
  const orExported = `typeof ${rule} === 'function' ? ${rule} : (module.exports.${rule} ?? module.exports)`;
  const named = evaluate(hasStandIns ? orExported : rule, 'name');
  if (named.error || context.typeof(named.value) !== 'function')
    return { failure: { kind: 'noFunction', expected: rule } };
  if (input === null) return { answer: null };
  const result = scope.manage(
    context.callFunction(caller, context.undefined, named.value, scope.manage(context.newString(input))),
  );
  if (result.error) return failed(result.error);
  const text = context.getString(result.value);
  if (text.length > 2 * input.length + longestAnswer) return { failure: { kind: 'memory' } };
  return { answer: text === '' ? undefined : JSON.parse(text) };
}

function failureOf(thrown: unknown, isInterrupted: boolean): Failure {
  const field = (key: string): string => {
    const value: unknown = Object(thrown)[key];
    return typeof value === 'string' ? value : '';
  };
  const [, line, column = 1] = /\bcode:(\d+)(?::(\d+))?/.exec(field('stack')) ?? [];
  const place = line === undefined ? {} : { line: Number(line), column: Number(column) };
  const [name, found] = [field('name'), field('message').slice(0, longestMessage)];
  if (isInterrupted) return { kind: 'endless', ...place };
  if (found === 'stack overflow') return { kind: 'recursion', ...place };
  // Without memory for an error, QuickJS throws null.
  if (thrown === null || thrown === '' || found === 'out of memory' || found === 'string too long')
    return { kind: 'memory', ...place };
  if (field('inputs') !== '')
    return { kind: 'unknownInput', found, expected: field('inputs').slice(0, longestMessage), ...place };
  const lacks = field('lacks');
  if (lacks === 'chance' || lacks === 'clock') return { kind: lacks, found, ...place };
  if (name === 'SyntaxError') return { kind: 'syntax', found, ...place };
  const value = typeof thrown === 'object' ? JSON.stringify(thrown) : String(thrown);
  return { kind: 'thrown', found: (name === '' ? value : `${name}: ${found}`).slice(0, longestMessage), ...place };
}
