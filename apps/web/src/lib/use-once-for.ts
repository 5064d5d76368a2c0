import { useEffect, useRef } from "react";

/** Runs `run` when the key changes to a defined value, and only once even if React repeats the effect. */
export function useOnceFor(key: string | undefined, run: () => void): void {
  const ranFor = useRef<string>(undefined);
  useEffect(() => {
    if (key === undefined || ranFor.current === key) return;
    ranFor.current = key;
    run();
  });
}
