import http from "node:http";
import type { AddressInfo } from "node:net";

export interface ServiceCall {
  readonly service: string;
  readonly subject: string;
  readonly idempotencyKey: string;
}

/** The test project's external services. They record every call, and respond when the test allows it. */
export interface TestServices {
  readonly url: string;
  readonly calls: readonly ServiceCall[];
  /** Called before each response, which waits for its result. Return "fails" to make the call fail. */
  onCall: (call: ServiceCall) => unknown;
  /** The names of the services called for a subject, in order. */
  callsOf(subject: string): readonly string[];
  close(): Promise<void>;
}

/** The subjects for which each service fails. */
const FAILING_SUBJECTS: Readonly<Record<string, RegExp>> = {
  reserve: /-unreservable$/,
  charge: /-unpayable$/,
  ship: /-unshippable$/,
};

/** Start the services on a free port. `ship` fails for subjects that end with `-unshippable`, and so on. */
export async function startServices(): Promise<TestServices> {
  const calls: ServiceCall[] = [];
  const server = http.createServer(async (request, response) => {
    const [, service = "", subject = ""] = decodeURIComponent(request.url ?? "").split("/");
    const call = { service, subject, idempotencyKey: `${request.headers["idempotency-key"]}` };
    calls.push(call);
    const isFailed = (await services.onCall(call)) === "fails";
    const fails = isFailed || (FAILING_SUBJECTS[service]?.test(subject) ?? false);
    response.writeHead(fails ? 500 : 200, { "content-type": "application/json" });
    response.end(JSON.stringify({ by: call.idempotencyKey }));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const services: TestServices = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    calls,
    onCall: () => undefined,
    callsOf: (subject) =>
      calls.filter((call) => call.subject === subject).map(({ service }) => service),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
  return services;
}
