/**
 * Whether a sentence about a run can answer a query. What is true of S1 says nothing about S3, nor write 2.1 about write 1.2. And what the
 * page has said, such as "S5 leads", does not tell why S5 cannot lead.
 */
export function canAnswer(query: string, sentence: string, isSaid: boolean): boolean {
  const isAboutSame = [processes, writes].every((names) => {
    const [asked] = namedIn(query, names);
    const named = namedIn(sentence, names);
    return asked === undefined || named.length === 0 || named.includes(asked);
  });
  return isAboutSame && !(isSaid && denial.test(query) && !denial.test(sentence));
}

const processes = /\b[a-z]\d+\b/g;
const writes = /\b\d+\.\d+\b/g;
const namedIn = (text: string, names: RegExp): readonly string[] => text.toLowerCase().match(names) ?? [];
const denial = /\b(no|not|cannot|nobody|never|refuses?)\b|n[’']t\b|不|没|未|拒绝/i;
