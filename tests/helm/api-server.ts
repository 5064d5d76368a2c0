import { execFile } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import https from "node:https";
import path from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { eventually, freePort } from "@sagascope/core/internal/testing";
import { startOwnServer } from "../../packages/core/src/testing/fixtures/network/own-server.ts";

const READY_MS = 170_000;

/** A Kubernetes API server on the loopback interface. It has no controllers or nodes, so it runs no pods. */
export interface ApiServer {
  /** @throws {Error} with the server's response, if the request fails */
  call<Answer>(method: string, resource: string, body?: object): Promise<Answer>;
  /** Run Helm against this server only. */
  helm(...args: string[]): Promise<string>;
  stop(): Promise<void>;
}

/** Start `etcd` and `kube-apiserver` from the `PATH`. */
export async function startApiServer(): Promise<ApiServer> {
  const peer = `http://127.0.0.1:${await freePort()}`;
  const etcd = await startOwnServer("etcd", ({ port, folder }) => [
    `--data-dir=${folder}/etcd`,
    `--listen-client-urls=http://127.0.0.1:${port}`,
    `--advertise-client-urls=http://127.0.0.1:${port}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=default=${peer}`,
  ]);
  const file = (name: string): string => path.join(etcd.folder, name);
  const token = randomUUID();
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2_048 });
  writeFileSync(file("accounts.key"), privateKey.export({ type: "pkcs1", format: "pem" }));
  writeFileSync(file("tokens.csv"), `${token},test,test,system:masters\n`);
  const api = await startOwnServer("kube-apiserver", ({ port }) => [
    `--etcd-servers=http://127.0.0.1:${etcd.port}`,
    ...["--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", `--secure-port=${port}`],
    "--endpoint-reconciler-type=none",
    "--authorization-mode=RBAC",
    "--service-cluster-ip-range=10.96.0.0/24",
    "--service-account-issuer=https://127.0.0.1",
    `--service-account-key-file=${file("accounts.key")}`,
    `--service-account-signing-key-file=${file("accounts.key")}`,
    `--token-auth-file=${file("tokens.csv")}`,
    `--cert-dir=${etcd.folder}`,
  ]);
  const server = `https://127.0.0.1:${api.port}`;
  const call = async <Answer>(method: string, resource: string, body?: object): Promise<Answer> => {
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const request = https.request(server + resource, {
      method,
      ca: readFileSync(file("apiserver.crt")),
      headers: { authorization: `Bearer ${token}`, "content-type": type },
    });
    const responded = once(request.end(body && JSON.stringify(body)), "response");
    const [response] = (await responded) as [IncomingMessage];
    const answer = await text(response);
    if ((response.statusCode ?? 500) >= 300) throw new Error(`${method} ${resource}: ${answer}`);
    return answer === "ok" ? (true as Answer) : JSON.parse(answer);
  };
  await eventually("the API server", () => call("GET", "/readyz").catch(() => false), READY_MS);

  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": "own",
    clusters: [
      { name: "own", cluster: { server, "certificate-authority": file("apiserver.crt") } },
    ],
    users: [{ name: "own", user: { token } }],
    contexts: [{ name: "own", context: { cluster: "own", user: "own" } }],
  };
  writeFileSync(file("kubeconfig"), JSON.stringify(kubeconfig), { mode: 0o600 });
  const env = { PATH: process.env.PATH, HOME: etcd.folder, KUBECONFIG: file("kubeconfig") };
  return {
    call,
    helm: async (...args) => (await promisify(execFile)("helm", args, { env })).stdout,
    async stop() {
      await api.stop();
      await etcd.stop();
    },
  };
}
