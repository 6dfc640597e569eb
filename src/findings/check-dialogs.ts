export const checkDialogs = {
  cluster: 'overview-check',
  rule: 'overview-check-rule',
  rules: 'overview-check-rules',
  decided: 'overview-check-decided',
} as const;

export const goalDialog = (goal: string): `overview-${string}` => `overview-check-goal-${goal}`;
