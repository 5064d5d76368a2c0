import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";

/** JSON requests over keep-alive connections. */
export interface HttpCalls {
  /** POST if there is a body, otherwise GET. Returns the response's text, and throws unless the status is 2xx. */
  call(url: string, body?: unknown): Promise<string>;
  close(): void;
}

/** Uses `node:http`, because `fetch` would use more CPU in this process than a workflow does. */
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
