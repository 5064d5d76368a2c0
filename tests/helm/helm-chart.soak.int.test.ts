// Installs templates/helm on a real API server. No pod runs: the test starts the stored containers' commands as processes.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import {
  createTestDatabase,
  eventually,
  freePort,
  skipReason,
  type TestDatabase,
} from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createSealKeys } from "../../apps/worker/src/services/up/seal-keys.ts";
import { hasProgram } from "../../packages/core/src/testing/fixtures/network/own-server.ts";
import { type ApiServer, startApiServer } from "./api-server.ts";
import { type Container, type RunningContainer, runContainer } from "./run-container.ts";

const CHART = path.resolve(import.meta.dirname, "../../templates/helm");
const CORE = "/api/v1/namespaces/shop";
const DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments";
const JOB = "/apis/batch/v1/namespaces/shop/jobs/shop-migrate";
/** A long timeout, because a repository checkout builds the console when it first starts. */
const SLOW_MS = 900_000;

interface Workload {
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly replicas?: number;
    readonly template: {
      readonly metadata: { readonly labels: object };
      readonly spec: { readonly containers: readonly [Container & { readonly image: string }] };
    };
  };
}

const programs = ["helm", "etcd", "kube-apiserver"];
const isMissing = (await Promise.all(programs.map(hasProgram))).includes(false);
const title = `the Helm chart${skipReason(isMissing, programs.join(", "))}`;

describe.skipIf(isMissing)(title, { timeout: SLOW_MS }, () => {
  let api: ApiServer;
  let database: TestDatabase;
  let dataDir: string;
  const running: RunningContainer[] = [];

  beforeAll(async () => {
    dataDir = mkdtempSync(path.join(tmpdir(), "sagascope-helm-"));
    database = await createTestDatabase({ migrated: false });
    api = await startApiServer();
    const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
    await api.call("POST", "/api/v1/namespaces", { metadata: { name: "shop", labels } });
    await api.call("POST", `${CORE}/serviceaccounts`, { metadata: { name: "default" } });
    const secrets = {
      BETTER_AUTH_SECRET: "a secret of a test that is long enough",
      SAGASCOPE_SEAL_KEYS: createSealKeys(),
    };
    const unreachable = `postgresql://127.0.0.1:${await freePort()}/shop`;
    for (const [name, DATABASE_URL] of Object.entries({ shop: database.url, unreachable })) {
      const stringData = { ...secrets, DATABASE_URL };
      await api.call("POST", `${CORE}/secrets`, { metadata: { name }, stringData });
    }
  }, SLOW_MS);
  afterAll(async () => {
    for (const each of running) each.signal("SIGTERM");
    await Promise.all(running.map(({ ended }) => ended));
    await api?.stop();
    await database?.drop();
    rmSync(dataDir, { recursive: true, force: true });
  });

  const list = async <Item>(resource: string) =>
    (await api.call<{ items: Item[] }>("GET", resource)).items;
  const deployment = (name: string) => api.call<Workload>("GET", `${DEPLOYMENTS}/shop-${name}`);

  /**
   * Run a workload's container as the kubelet would, after checking that the server admits the pod under the
   * "restricted" security standard.
   */
  async function run({ spec: { template } }: Workload): Promise<RunningContainer> {
    await api.call("POST", `${CORE}/pods?dryRun=All`, {
      metadata: { name: "pod" },
      spec: template.spec,
    });
    const readSecret = async (name: string) => {
      const { data } = await api.call<{ data: object }>("GET", `${CORE}/secrets/${name}`);
      return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
    };
    const container = await runContainer(template.spec.containers[0], readSecret, dataDir);
    running.push(container);
    return container;
  }

  /**
   * Release an image, and simulate the job controller. Returns the deployments as they were when the migration
   * finished.
   */
  async function release(image: string, ...values: string[]): Promise<Workload[]> {
    const sets = [`image=${image}`, "secretName=shop", ...values].flatMap((value) => [
      "--set",
      value,
    ]);
    const released = api.helm(
      "upgrade",
      "--install",
      "shop",
      CHART,
      "-n",
      "shop",
      "--timeout=15m",
      ...sets,
    );
    const created = eventually("the migration job", async () => {
      const job = await api.call<Workload>("GET", JOB).catch(() => undefined);
      return job?.spec.template.spec.containers[0].image === image && job;
    });
    const job = await Promise.race([created, released.then(() => created)]);
    const { code } = await (await run(job)).ended;
    const before = await list<Workload>(DEPLOYMENTS);
    const now = new Date().toISOString();
    const types = code === 0 ? ["SuccessCriteriaMet", "Complete"] : ["FailureTarget", "Failed"];
    const conditions = types.map((type) => ({ type, status: "True" }));
    const outcome = code === 0 ? { succeeded: 1, completionTime: now } : { failed: 1 };
    await api.call("PATCH", `${JOB}/status`, {
      status: { startTime: now, conditions, ...outcome },
    });
    await released;
    return before;
  }

  it.each([
    ["secretName=shop", "set 'image'"],
    ["image=shop:1", "set 'secretName'"],
    ["image=shop:1,secretName=shop,env.SAGASCOPE_STOP_MS=1", "is set by the chart"],
    [
      "image=shop:1,secretName=shop,worker.autoscaling.enabled=true,worker.autoscaling.maxReplicas=65",
      "at most 64",
    ],
    ["image=shop:1,secretName=shop,worker.stopSeconds=30s", "stopSeconds"],
    ["image=shop:1,secretName=shop,worker.stopSeconds=900", "stopSeconds"],
    ["image=shop:1,secretName=shop,worker.replicaCount=3", "replicaCount"],
    ["image=shop:1,secretName=shop,env.PASSWORD.valueFrom.secretKeyRef.name=shop", "PASSWORD"],
    ["image.repository=shop,secretName=shop", "image"],
    [
      "image=shop:1,secretName=shop,worker.autoscaling.enabled=true,worker.autoscaling.minReplicas=9",
      "at most maxReplicas",
    ],
  ])("refuses to render with the missing or invalid values %s", async (values, message) => {
    await expect(api.helm("template", CHART, "--set", values)).rejects.toThrow(message);
  });

  it("runs the database migration before it creates any deployment", async () => {
    expect(await release("shop:1", "env.SAGASCOPE_PROXIES=1")).toEqual([]);
    expect((await database.pool.query("SELECT FROM sagascope.instance")).rowCount).toBe(0);
    expect((await list<Workload>(DEPLOYMENTS)).map(({ spec }) => spec.replicas)).toEqual([2, 2]);
  });

  it("points each disruption budget at its own component's pods, and the service at the console pods only", async () => {
    for (const name of ["console", "worker"]) {
      const { labels } = (await deployment(name)).spec.template.metadata;
      const budget = `/apis/policy/v1/namespaces/shop/poddisruptionbudgets/shop-${name}`;
      expect(await api.call("GET", budget)).toHaveProperty("spec.selector.matchLabels", labels);
      if (name === "console")
        expect(await api.call("GET", `${CORE}/services/shop-console`)).toHaveProperty(
          "spec.selector",
          labels,
        );
    }
  });

  it("leaves the deployments unchanged if the migration fails", async () => {
    const before = await list(DEPLOYMENTS);
    await expect(release("shop:2", "secretName=unreachable")).rejects.toThrow(
      "pre-upgrade hooks failed",
    );
    expect(await list(DEPLOYMENTS)).toEqual(before);
  });

  it("adds an autoscaler based on the delivery backlog when an upgrade enables worker autoscaling", async () => {
    await release(
      "shop:3",
      "worker.autoscaling.enabled=true",
      "worker.autoscaling.matchLabels.project=shop",
    );
    const scalers = await list("/apis/autoscaling/v2/namespaces/shop/horizontalpodautoscalers");
    const metric = {
      name: "sagascope_deliveries_waiting",
      selector: { matchLabels: { project: "shop" } },
    };
    expect(scalers).toMatchObject([
      { spec: { scaleTargetRef: { name: "shop-worker" }, metrics: [{ external: { metric } }] } },
    ]);
    expect((await deployment("worker")).spec.template.spec.containers[0].image).toBe("shop:3");
  });

  it("passes scheduling constraints and extra volumes to the pods", async () => {
    await release(
      "shop:4",
      "nodeSelector.pool=sagas",
      "tolerations[0].key=dedicated,tolerations[0].operator=Exists",
      "extraVolumes[0].name=ca,extraVolumes[0].secret.secretName=database-ca",
      "extraVolumeMounts[0].name=ca,extraVolumeMounts[0].mountPath=/etc/database-ca",
    );
    for (const name of ["console", "worker"]) {
      expect((await deployment(name)).spec.template.spec).toMatchObject({
        nodeSelector: { pool: "sagas" },
        tolerations: [{ key: "dedicated", operator: "Exists" }],
        volumes: [{ name: "tmp" }, { name: "ca", secret: { secretName: "database-ca" } }],
        containers: [{ volumeMounts: [{ name: "tmp" }, { mountPath: "/etc/database-ca" }] }],
      });
    }
  });

  it.each(["worker", "console"])(
    "starts a %s that passes its probes and stops cleanly",
    async (name) => {
      const container = await run(await deployment(name));
      for (const probe of ["startupProbe", "readinessProbe", "livenessProbe"] as const)
        await eventually(probe, async () => (await container.probe(probe)) === 200, SLOW_MS);
      container.signal("SIGTERM");
      expect(await container.ended).toMatchObject({ code: 0 });
    },
  );
});
