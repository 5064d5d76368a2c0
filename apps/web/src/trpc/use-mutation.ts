import {
  type DefaultError,
  type MutateOptions,
  type UseMutationOptions,
  type UseMutationResult,
  useMutation as useUnguardedMutation,
} from "@tanstack/react-query";
import { useCallback, useRef } from "react";
import { dropRepeatedInput } from "@/lib/drop-repeated-input.ts";
import { wire } from "./wire.ts";

/**
 * TanStack's `useMutation`, with one request per click. Every change that the console sends goes through it. Disabling
 * a button by `isPending` is not enough: that state renders only after the second click, or has already ended by then.
 *
 * A call with the variables of the request in flight joins that request, so pass all that varies as variables.
 */
export function useMutation<Data, Failure = DefaultError, Variables = void, Context = unknown>(
  options: UseMutationOptions<Data, Failure, Variables, Context>,
): UseMutationResult<Data, Failure, Variables, Context> {
  const mutation = useUnguardedMutation(options);
  const { mutateAsync: send, reset: forget } = mutation;
  const inFlight = useRef<{ readonly key: string; readonly result: Promise<Data> }>(undefined);
  const mutateAsync = useCallback(
    (variables?: Variables, callbacks?: MutateOptions<Data, Failure, Variables, Context>) => {
      const key = wire.stringify(variables);
      if (inFlight.current?.key === key) return inFlight.current.result;
      dropRepeatedInput();
      const result: Promise<Data> = send(variables as Variables, callbacks).finally(() => {
        if (inFlight.current?.result === result) inFlight.current = undefined;
      });
      inFlight.current = { key, result };
      return result;
    },
    [send],
  );
  const mutate = useCallback(
    (...call: Parameters<typeof mutateAsync>) => {
      mutateAsync(...call).catch(() => undefined); // the result's `error` reports it
    },
    [mutateAsync],
  );
  const reset = useCallback(() => {
    inFlight.current = undefined;
    forget();
  }, [forget]);
  return { ...mutation, mutate, mutateAsync, reset };
}
