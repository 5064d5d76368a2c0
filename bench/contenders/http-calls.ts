import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";

/** JSON requests over connections that are kept. */
export interface HttpCalls {
  /** A POST if there is a body, else a GET; the response's text. Throws unless the status is 2xx. */
  call(url: string, body?: unknown): Promise<string>;
  close(): void;
}

/** Uses `node:http`: `fetch` would cost this process more than a workflow does. */
export function openHttpCalls(extraHeaders: Readonly<Record<string, string>> = {}): HttpCalls {
  const agent = new Agent({ keepAlive: true });
  const headers = { "content-type": "application/json", ...extraHeaders };
  return {
    async call(url, body) {
      const method = body === undefined ? "GET" : "POST";
      const sent = request(url, { method, agent, headers }).end(JSON.stringify(body));
      const [response] = (await once(sent, "response")) as [IncomingMessage];
      let answer = "";
      response.setEncoding("utf8").on("data", (part: string) => {
        answer += part;
      });
      await once(response, "end");
      const { statusCode = 500 } = response;
      if (statusCode >= 300) throw new Error(`${url} answered ${statusCode}: ${answer}`);
      return answer;
    },
    close: () => agent.destroy(),
  };
}
