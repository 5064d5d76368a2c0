import { fetchWithUrlCredentials, shownAddress } from "./check-reachable.ts";
import { type Finding, ok, problem, warning } from "./finding.ts";

/** Check that the console responds, and report its health status. */
export async function checkConsole(address: string): Promise<Finding> {
  const what = "console";
  const fix = "check that the console is running and the address is correct";
  try {
    const url = new URL("/api/health", address);
    const answer = await fetchWithUrlCredentials(url);
    if (answer.ok) return ok(what, `${url.origin} is healthy`);
    const { missing } = (await answer.json()) as { readonly missing?: string };
    const found = `${url.origin} answers ${answer.status}${missing ? `: no ${missing}` : ""}`;
    return warning(what, found, missing === "worker" ? "start a worker" : fix);
  } catch {
    return problem(what, `${shownAddress(address)} does not answer`, fix);
  }
}
