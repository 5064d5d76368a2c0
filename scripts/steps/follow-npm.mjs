const POLL_MS = 250;

/**
 * Under `npm start`, shut down as on SIGTERM when npm dies. npm forwards signals, but a killed npm forwards nothing,
 * and this process must not outlive it.
 */
export function followNpm() {
  if (process.env.npm_lifecycle_event === undefined) return;
  const parent = process.ppid;
  const watching = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watching);
    process.kill(process.pid, "SIGTERM");
  }, POLL_MS);
  watching.unref();
}
