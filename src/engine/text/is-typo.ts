/** Whether two words differ in one letter, or in the order of two neighbours. */
export function isTypo(word: string, other: string): boolean {
  // The first letter is usually right, and `watch` is not `catch`.
  if (word[0] !== other[0] || Math.min(word.length, other.length) < 4 || /\d/.test(other)) return false;
  let i = 0;
  while (i < word.length && word[i] === other[i]) i++;
  const [rest, otherRest] = [word.slice(i), other.slice(i)];
  return (
    rest.slice(1) === otherRest.slice(1) ||
    rest === otherRest.slice(1) ||
    rest.slice(1) === otherRest ||
    (rest.slice(2) === otherRest.slice(2) && rest[0] === otherRest[1] && rest[1] === otherRest[0])
  );
}
