/** @returns a function that schedules `task` for the next event-loop turn, coalescing repeated calls */
export function oncePerTurn(task: () => void): () => void {
  let isDue = false;
  return () => {
    if (isDue) return;
    isDue = true;
    setImmediate(() => {
      isDue = false;
      task();
    });
  };
}
