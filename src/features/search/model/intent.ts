/** Whether a text asks something, also without a question mark. */
export const isQuestion = (text: string): boolean =>
  /^(how|what|when|who|can|does|is|will)\b|\bwhy\b|[?？]|什么|怎么|[如为]何|几|哪|谁|吗|呢/i.test(text);

/** "Why did S5 win?" and "create /b" are about the run that the user sees. No other run answers them. */
export const isAboutRun = (text: string): boolean => /\b(this|now|[a-z]\d+|\d+\.\d+)\b|这|现在|(^|\s)\/\w/i.test(text);

/** Whether it names a process of the current run. */
export const namesProcess = (text: string): boolean => /\b[A-Z]\d{1,2}\b/i.test(text);

/** "What is a partition?" is not a wish to split the network. */
export const asksWhat = (text: string): boolean => /\b(what|why|which)\b|什么|怎么办|吗/i.test(text);
