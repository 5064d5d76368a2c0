/** What {@link within} returns for work that takes too long. */
export const TIMED_OUT: unique symbol = Symbol("late");

/** Wait for `work` for at most `ms`. Late work is not cancelled. */
export async function within<Result>(
  work: Promise<Result>,
  ms: number,
): Promise<Result | typeof TIMED_OUT> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<typeof TIMED_OUT>((resolve) => {
    timer = setTimeout(() => resolve(TIMED_OUT), ms);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}
