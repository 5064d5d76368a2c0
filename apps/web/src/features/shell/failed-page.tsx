"use client";
import { useEffect, useState } from "react";
import { fetchWithin } from "@/lib/fetch-within.ts";
import { Button } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";

const POLL_MS = 3_000;

const MESSAGES = {
  checking: ["This page could not be loaded", "Checking the console and its database…"],
  database: [
    "The database is unreachable",
    "The console is running but cannot connect to PostgreSQL. This page reloads when the connection is restored.",
  ],
  console: [
    "The console is unreachable",
    "The server is not responding. This page reloads when it is back.",
  ],
  page: [
    "This page could not be loaded",
    "An unexpected error occurred. Reload the page, and check the console’s log if it happens again.",
  ],
} as const;

type Diagnosis = keyof typeof MESSAGES;

async function diagnose(): Promise<Diagnosis> {
  try {
    const health: { readonly database?: string } = await (await fetchWithin("/api/health")).json();
    return health.database === "unreachable" ? "database" : "page";
  } catch {
    return "console";
  }
}

/**
 * Replaces a page that failed to render. If the cause is an outage, reports it and reloads when the outage ends. Shows
 * no data, because the visitor may not be signed in.
 */
export function FailedPage(props: {
  /** The id under which the server logged the error. */
  readonly digest?: string | undefined;
  readonly onReload: () => void;
}) {
  const { digest, onReload } = props;
  const [diagnosis, setDiagnosis] = useState<Diagnosis>("checking");
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isMounted = true;
    const check = async (wasDown: boolean) => {
      const found = await diagnose();
      if (!isMounted) return;
      if (found === "page" && wasDown) return onReload();
      setDiagnosis(found);
      if (found !== "page") timer = setTimeout(() => void check(true), POLL_MS);
    };
    void check(false);
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, [onReload]);
  const [title, detail] = MESSAGES[diagnosis];
  return (
    <main className="grid min-h-dvh place-items-center p-5">
      <Card className="w-full max-w-90 p-5">
        <p className="text-12 font-semibold text-ink-3">Sagascope</p>
        <div role="alert">
          <h1 className="text-20 font-semibold tracking-[-.018em]">{title}</h1>
          <p className="mt-1 text-12 text-ink-2">{detail}</p>
        </div>
        {digest && <p className="mono mt-1 text-12 text-ink-3">Error id {digest}</p>}
        <Button kind="solid" className="mt-4 w-full" onClick={onReload}>
          Reload
        </Button>
      </Card>
    </main>
  );
}
