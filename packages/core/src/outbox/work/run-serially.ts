/** Runs async functions one at a time, in call order. */
export type RunSerially = <Result>(work: () => Promise<Result>) => Promise<Result>;

export function createRunSerially(): RunSerially {
  let tail: Promise<unknown> = Promise.resolve();
  return (work) => {
    const mine = tail.then(work);
    tail = mine.catch(() => undefined); // the caller receives the error
    return mine;
  };
}
