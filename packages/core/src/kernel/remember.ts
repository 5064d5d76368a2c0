/** Names are short and few. What is longer or more comes from somebody who makes them up, and must not fill the memory. */
const NAME_LENGTH_MAX = 64;
const NAMES_MAX = 2_000;

/** A pure function of names that keeps its answers, within bounds. */
export function remember<Answer>(test: (name: string) => Answer): (name: string) => Answer {
  const answers = new Map<string, Answer>();
  return (name) => {
    if (name.length > NAME_LENGTH_MAX) return test(name);
    const known = answers.get(name);
    if (known !== undefined) return known;
    if (answers.size >= NAMES_MAX) answers.clear();
    const answer = test(name);
    // A piece cut from a text keeps all of that text alive; a copy does not.
    answers.set(structuredClone(name), answer);
    return answer;
  };
}
