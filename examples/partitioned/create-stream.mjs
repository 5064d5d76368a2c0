import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";

const connection = await connect({ servers: process.env.NATS_URL ?? "127.0.0.1:4222" });
const manager = await jetstreamManager(connection);
// The stream captures only subjects to which the NATS server's subject mapping has added a partition number. If the
// mapping is missing, a publish fails instead of silently reaching no database.
await manager.streams.add({ name: "accounts", subjects: ["accounts.*.*"] });
await connection.close();
