import { QueryClient, QueryObserver } from "@tanstack/react-query";
import { describe, expect, it, vi } from "vitest";
import { readAgain, readAllAgain } from "./read-again.ts";

const KEY = ["where order 42 is"];

/** An observed query whose fetches the test settles by hand. */
function watchedQuery() {
  const queryClient = new QueryClient();
  const reads: { resolve: (value: string) => void; reject: (error: Error) => void }[] = [];
  const queryFn = () =>
    new Promise<string>((resolve, reject) => void reads.push({ resolve, reject }));
  new QueryObserver(queryClient, { queryKey: KEY, queryFn, retry: false }).subscribe(() => {});
  return { queryClient, reads };
}

describe("readAgain", () => {
  it("refetches once the initial fetch finishes, if called while that fetch is in flight", async () => {
    const { queryClient, reads } = watchedQuery();
    const again = readAgain(queryClient, KEY);
    expect(reads).toHaveLength(1);
    reads[0]?.resolve("packing");
    await vi.waitFor(() => expect(reads).toHaveLength(2));
    reads[1]?.resolve("completed");
    await again;
    expect(queryClient.getQueryData(KEY)).toBe("completed");
  });

  it("refetches after an initial fetch that failed", async () => {
    const { queryClient, reads } = watchedQuery();
    const again = readAgain(queryClient, KEY);
    reads[0]?.reject(new Error("no answer"));
    await vi.waitFor(() => expect(reads).toHaveLength(2));
    reads[1]?.resolve("completed");
    await again;
    expect(queryClient.getQueryData(KEY)).toBe("completed");
  });

  it("lets a slow fetch finish when called repeatedly, then refetches only once", async () => {
    const { queryClient, reads } = watchedQuery();
    reads[0]?.resolve("41");
    void readAgain(queryClient, KEY);
    await vi.waitFor(() => expect(reads).toHaveLength(2));
    const later = [readAgain(queryClient, KEY), readAgain(queryClient, KEY)];
    await new Promise(setImmediate);
    reads[1]?.resolve("55");
    await vi.waitFor(() => expect(reads).toHaveLength(3));
    expect(queryClient.getQueryData(KEY)).toBe("55");
    reads[2]?.resolve("70");
    await Promise.all(later);
    expect([queryClient.getQueryData(KEY), reads.length]).toEqual(["70", 3]);
  });

  it("refetches immediately if no fetch is in flight", async () => {
    const { queryClient, reads } = watchedQuery();
    reads[0]?.resolve("packing");
    await vi.waitFor(() => expect(queryClient.getQueryData(KEY)).toBe("packing"));
    const again = readAgain(queryClient, KEY);
    await vi.waitFor(() => expect(reads).toHaveLength(2));
    reads[1]?.resolve("completed");
    await again;
    expect(queryClient.getQueryData(KEY)).toBe("completed");
  });
});

describe("readAllAgain", () => {
  it("refetches each matching query once its in-flight initial fetch finishes", async () => {
    const { queryClient, reads } = watchedQuery();
    const again = readAllAgain(queryClient, { queryKey: [] });
    reads[0]?.resolve("packing");
    await vi.waitFor(() => expect(reads).toHaveLength(2));
    reads[1]?.resolve("completed");
    await again;
    expect(queryClient.getQueryData(KEY)).toBe("completed");
  });
});
