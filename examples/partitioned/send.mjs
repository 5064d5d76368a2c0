// A producer that is unaware of partitions. Usage: node send.mjs TYPE ACCOUNT JSON [ID]
import { randomUUID } from "node:crypto";
import { jetstream } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";

const [type, subject, json, id = randomUUID()] = process.argv.slice(2);
if (json === undefined) throw new Error("usage: node send.mjs TYPE ACCOUNT JSON [ID]");
const event = { specversion: "1.0", source: "/teller", id, type, subject, data: JSON.parse(json) };

// Escape the subject exactly as a relay does for `{subject}`. Otherwise this script and the relay would hash one
// account to different partitions.
const token = subject.replace(/[.*>\s]/g, "_");
const connection = await connect({ servers: process.env.NATS_URL ?? "127.0.0.1:4222" });
await jetstream(connection).publish(`accounts.${token}`, JSON.stringify(event));
await connection.close();
