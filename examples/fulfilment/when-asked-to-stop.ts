import { fstatSync } from "node:fs";

/**
 * Call `stop` once, on SIGTERM or SIGINT or when the parent process exits. The parent's exit closes the IPC channel or
 * the stdin pipe, even if the parent was killed.
 */
export function whenAskedToStop(stop: () => void): void {
  let asked = false;
  const once = () => {
    if (asked) return;
    asked = true;
    stop();
  };
  process.once("SIGTERM", once).once("SIGINT", once);
  if (process.channel !== undefined) {
    process.once("disconnect", once);
    process.channel?.unref();
  }
  if (inputIsPiped()) {
    process.stdin.once("end", once).once("close", once).resume();
    process.stdin.unref();
  }
}

function inputIsPiped(): boolean {
  const input = fstatSync(0);
  return input.isFIFO() || input.isSocket();
}
