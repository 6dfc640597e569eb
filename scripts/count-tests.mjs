/** @typedef {{ readonly passed: number, readonly failed: number }} Count */
/** @typedef {{ readonly status: string, readonly assertionResults: readonly unknown[] }} TestFile */
/** @typedef {{ readonly numPassedTests: number, readonly numFailedTests: number, readonly testResults: readonly TestFile[] }} VitestReport */
/** @typedef {{ readonly expected: number, readonly unexpected: number, readonly flaky: number }} PlaywrightStats */
/** @typedef {{ readonly stats: PlaywrightStats, readonly errors: readonly unknown[] }} PlaywrightReport */

/**
 * Counts the tests in a JSON report of Vitest. A file that does not load has no tests, so it counts as one failure.
 * @type {(report: VitestReport | null, hasSucceeded: boolean) => Count}
 */
export function countVitest(report, hasSucceeded) {
  if (report === null) return { passed: 0, failed: 1 };
  const { numPassedTests, numFailedTests, testResults } = report;
  const unloaded = testResults.filter((file) => file.status === 'failed' && file.assertionResults.length === 0);
  return atLeastOneFailure(numPassedTests, numFailedTests + unloaded.length, hasSucceeded);
}

/**
 * Counts the tests in a JSON report of Playwright. There are no retries, so a flaky test is a failed one.
 * @type {(report: PlaywrightReport | null, hasSucceeded: boolean) => Count}
 */
export function countPlaywright(report, hasSucceeded) {
  if (report === null) return { passed: 0, failed: 1 };
  const { expected, unexpected, flaky } = report.stats;
  return atLeastOneFailure(expected, unexpected + flaky + report.errors.length, hasSucceeded);
}

/**
 * Reports a failure if the run failed outside its tests, or if there were no tests.
 * @type {(passed: number, failed: number, hasSucceeded: boolean) => Count}
 */
function atLeastOneFailure(passed, failed, hasSucceeded) {
  const isUnexplained = failed === 0 && (!hasSucceeded || passed === 0);
  return { passed, failed: isUnexplained ? 1 : failed };
}
