/** The state of a machine with all its rules on. */
export const withRules = <S extends { readonly context: { readonly rulesOff: readonly string[] } }>(state: S): S => ({
  ...state,
  context: { ...state.context, rulesOff: [] },
});
