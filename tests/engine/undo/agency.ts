// A travel agency whose bookings are undone. All tests of a file share its database, and each deploys sagas of its own.

import type { CancelOptions } from "../../../packages/core/src/client/client.ts";
import { readEnvelope } from "../../../packages/core/src/envelope/read-envelope.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { InstanceReport } from "../../../packages/core/src/operations/instances/instance-report.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import type { Installation } from "../events/installation.ts";
import { openShop } from "../pending/shop.ts";

export type Agency = Awaited<ReturnType<typeof openAgency>>;

export async function openAgency(installation: Installation) {
  const { backend } = installation;
  const world = { hasOlderWorkers: false };
  const storesOf: typeof backend.storesOf = (worker) => ({
    ...backend.storesOf(worker),
    excludesOlderWorkers: () => !world.hasOlderWorkers,
  });
  // A call that a test holds back counts as asleep, so that a round does not wait for it.
  const sleepers = { count: () => Number.POSITIVE_INFINITY, onSleep: () => undefined };
  const placeholder = defineSaga("first").sleep("nap", { durationMs: 1 }).machine();
  const shop = await openShop({ ...backend, storesOf, sleepers }, placeholder);
  const client = installation.connect(() => shop.pass().then(() => false));

  /** Run the worker until a client's request has its answer, and then until it has no work. */
  async function answerOf(request: Promise<{ readonly status: string }>): Promise<string> {
    let answer: string | undefined;
    void request.then(
      ({ status }) => (answer = status),
      ({ reason, message }) => (answer = `${reason}: ${message}`),
    );
    while (answer === undefined) await installation.pause().then(() => shop.pass());
    await shop.pass();
    return answer;
  }

  /** Deploy the machines, and start the first. Its id is also its subject. */
  async function book(...machines: readonly MachineDefinition[]) {
    const id = String(Object(machines[0]?.chart).id);
    await shop.deploy(...machines);
    await client.start(id, id, { guest: "Ada" });
    await shop.pass();
    const command = async (request: object): Promise<InstanceReport> => {
      const by = { project: "shop", actor: "operator", reason: "checked", dryRun: false };
      const commandId = await backend.request({ ...by, ...request } as never);
      await shop.pass();
      return Object((await backend.findCommand(commandId))?.result);
    };
    const openLetters = async () =>
      (await backend.openLetters()).filter(({ consumer }) => consumer.startsWith(id));
    return {
      id,
      undo: (options?: CancelOptions) => answerOf(client.undo(id, id, options)),
      cancel: () => answerOf(client.cancel(id, id)),
      get: () => client.get(id, id),
      status: async () => (await client.get(id, id))?.shownStatus,
      operate: (action: InstanceAction, dryRun = false) =>
        command({ kind: "instance", target: { machineId: id, subject: id }, action, dryRun }),
      letters: async () => (await openLetters()).map(({ reason }) => reason),
      onLetter: async (kind: "replay" | "resolve") =>
        command({ kind, target: { letterId: (await openLetters())[0]?.id } }),
      /** The last parts of the types of a machine's end events. */
      endings: async (machineId = id) =>
        (await backend.events()).flatMap(({ envelope }) => {
          const [, ending] = readEnvelope(envelope).type.split(`xsm.${machineId}.transition.`);
          return ending ?? [];
        }),
      diagnose: async () => (await backend.diagnose(id)).diagnosis,
    };
  }
  /** A client waits for an answer only once the new worker holds its shards. */
  const deploy = (...machines: readonly MachineDefinition[]) =>
    shop.deploy(...machines).then(() => shop.pass());
  return { ...shop, deploy, client, world, answerOf, book };
}

/** Steps that record their calls. */
export function createSuppliers() {
  const calls: string[] = [];
  const held = new Map<string, () => void>();
  const invokeOf = (name: string) => async () => {
    calls.push(name);
    return `${name}-1`;
  };
  return {
    calls,
    invokeOf,
    undoable: (name: string) => ({
      invoke: invokeOf(name),
      compensate: async () => void calls.push(`undo ${name}`),
    }),
    /** A call that succeeds only once it is released. */
    slow: (name: string) => () =>
      new Promise<void>((resolve) => held.set(name, resolve)).then(invokeOf(name)),
    release: (name: string) => held.get(name)?.(),
  };
}
