import { logError } from "../http/log.ts";

const TYPES = { csv: "text/csv; charset=utf-8", json: "application/json" } as const;

/** A response that streams a file download, named with a prefix and the current time. */
export function download(
  pieces: AsyncGenerator<string>,
  file: {
    readonly prefix: string;
    readonly format: keyof typeof TYPES;
    readonly requestId: string;
  },
): Response {
  const { prefix, format, requestId } = file;
  const stamp = new Date().toISOString().slice(0, 19).replaceAll(":", "");
  return new Response(
    streamOf(pieces, (error) => logError("export failed", { requestId, cause: String(error) })),
    {
      headers: {
        "content-type": TYPES[format],
        "content-disposition": `attachment; filename="${prefix}${stamp}.${format}"`,
        "cache-control": "no-store",
        "x-content-type-options": "nosniff",
      },
    },
  );
}

/** A pull-based stream: the browser applies backpressure, and disconnecting stops the reads. */
function streamOf(
  pieces: AsyncGenerator<string>,
  onError: (error: unknown) => void,
): ReadableStream<Uint8Array> {
  const encoder = new TextEncoder();
  return new ReadableStream({
    async pull(controller) {
      try {
        const { value, done } = await pieces.next();
        if (done) controller.close();
        else controller.enqueue(encoder.encode(value));
      } catch (error) {
        onError(error);
        controller.error(error); // abort the download, so that a partial file does not look complete
      }
    },
    async cancel() {
      await pieces.return(undefined);
    },
  });
}
