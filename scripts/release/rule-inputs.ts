// What a user's function gets in a run. No file of a run contains that.
import { loadScript } from '../../src/cli/load-script';
import { sandbox } from '../../src/cli/sandbox';
import { type Exam, sourceOf } from '../../src/engine/contract/exam';
import { assert } from '../../src/engine/kernel/assert';
import { provideSandbox } from '../../src/engine/kernel/decision';
import { currentRevision } from '../../src/engine/kernel/revision';
import { toArray } from '../../src/engine/kernel/vector';
import { frontMatterText } from '../../src/engine/runs/front-matter-text';
import { perform } from '../../src/engine/scenario/play';
import { packages } from '../../src/protocols/packages';
import { shapeOf } from './outputs';
import type { Samples } from './samples';

/** The different inputs of the code of a scenario, in their order. */
export async function inputsOf(scenario: string): Promise<readonly unknown[]> {
  provideSandbox(sandbox);
  const read = await loadScript({ file: 'rule.txt', text: scenario }, 'en');
  assert(read.ok, 'a scenario with code can be read');
  const inputs = toArray(perform(read.script).trace.steps).flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.type === 'call' ? JSON.stringify(effect.call.input) : [])),
  );
  return [...new Set(inputs)].map((input) => JSON.parse(input));
}

export const allExams = async (): Promise<readonly Exam[]> =>
  (await Promise.all(packages.map((each) => each.parts.exams?.()))).flatMap((each) => each?.exams ?? []);

/** For each rule, the first drill in which its inputs have the most fields. */
export async function makeRuleInputs(): Promise<readonly Samples['rule-inputs'][]> {
  const samples: Samples['rule-inputs'][] = [];
  for (const { model, rules, drills } of await allExams())
    for (const rule of rules) {
      const setup = { protocol: model.protocol.id, revision: currentRevision, code: { [rule.name]: sourceOf(rule) } };
      let best: Samples['rule-inputs'] = { rule: rule.name, scenario: '', inputs: [] };
      for (const { fields, prepares, demands } of Object.values(drills)) {
        const scenario = `${frontMatterText({ ...setup, ...fields })}${[...prepares, ...demands].join('\n')}\n`;
        const inputs = await inputsOf(scenario);
        if (shapeOf(inputs).length > shapeOf(best.inputs).length) best = { ...best, scenario, inputs };
      }
      assert(best.inputs.length > 0, `a drill calls ${rule.name}`);
      samples.push(best);
    }
  return samples;
}
