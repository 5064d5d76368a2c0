/** Let concurrent callers with the same key share one request, and cache its result for `keepMs`. */
export function sharedRequests<Result>(
  keepMs: number,
): (key: string, request: () => Promise<Result>) => Promise<Result> {
  const requests = new Map<string, Promise<Result>>();
  return (key, request) => {
    const known = requests.get(key);
    if (known !== undefined) return known;
    const started = request();
    const expire = (): void => void requests.delete(key);
    requests.set(key, started);
    started.then(keepMs === 0 ? expire : () => void setTimeout(expire, keepMs).unref(), expire);
    return started;
  };
}
