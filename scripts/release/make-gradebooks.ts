import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { recorderIn } from './make-calls';
import { homeworkFiles } from './make-homework';
import { classFiles, openTeacher } from './make-study';
import { gradebookOn, gradeRows, readStorage } from './page';
import type { Call, StudySample } from './samples';
import type { Visit } from './with-page';

/** The titles and two students, as course systems export them. Each row lacks its code. */
const rosters: Readonly<Record<string, readonly string[]>> = {
  'moodle.csv': [
    'Last name,First name,ID number,Email address,State,Response 1',
    'Lee,Ann,0026001,ann@school.test,Finished,',
    '李,雷,0026002,lei@school.test,Finished,',
  ],
  'canvas.csv': ['name,id,sis_id,section,Your code', '"Lee, Ann",4711,s26001,A,', '李雷,4790,s26002,=B,'],
};

/** The table for a course system, from the command and from a stored class. `folder` must have the files of the study mode. */
export async function makeGradebooks(
  visit: Visit,
  folder: string,
): Promise<{ readonly calls: readonly Call[]; readonly stored: StudySample }> {
  const { calls, call, save } = recorderIn(folder);
  const [homework, codeFile] = homeworkFiles;
  const codes = ['', ...(readFileSync(join(folder, codeFile), 'utf8').match(/ENSHW\S+/g) ?? [])];
  const exported = Object.entries(rosters).map(([name, rows]) =>
    save(name, rows.map((row, i) => `${row}${codes[i]}\n`).join('')),
  );
  for (const files of [...exported.map((file) => [homework, file]), homeworkFiles, classFiles])
    await call(`grade ${files.join(' ')} --format gradebook`, (text) => ({ text }));
  const stored = await visit(async (page): Promise<StudySample> => {
    await openTeacher(page);
    await page
      .getByTestId('study-open')
      .setInputFiles([homework, 'files/moodle.csv'].map((file) => join(folder, file)));
    await page.getByTestId('study-grades').locator('tbody tr').nth(1).waitFor();
    const [grades, gradebook] = [await gradeRows(page), await gradebookOn(page)];
    return { name: 'the columns of an export in the storage', stored: await readStorage(page), grades, gradebook };
  });
  return { calls, stored };
}
