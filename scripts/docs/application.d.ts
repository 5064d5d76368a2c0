// Declares the names that docs samples assume from the reader's application, or from an earlier sample on the same
// page.
declare const broker: import("sagascope/core").Broker;
declare const ca: string;
declare const chart: import("sagascope").MachineDefinition["chart"];
declare const chat: { say(text: string): Promise<void> };
declare const client: import("pg").PoolClient;
declare const connectionString: string;
declare const index: {
  write(documents: unknown[], options: { signal: AbortSignal }): Promise<void>;
};
declare const keys: ReturnType<typeof import("sagascope/core").parseSealKeys>;
declare const logger: import("sagascope/core").Logger;
declare const logic: import("sagascope").MachineDefinition["logic"];
declare const messages: ReturnType<typeof import("sagascope/outbox").createMessage>[];
declare const outbox: ReturnType<typeof import("sagascope/postgres").defineOutboxTable>;
declare const pool: import("pg").Pool;
declare const pools: ReturnType<typeof import("sagascope/postgres").openEnginePools>;
declare const producer: { send(batch: object): Promise<void> };
declare const project: ReturnType<typeof import("sagascope").defineProject>;
declare const storage: ReturnType<typeof import("sagascope/postgres").postgresOutbox>;
declare const tx: Parameters<typeof import("sagascope/postgres").fromPrisma>[0];
declare const url: string;
declare const wakeUps: ReturnType<typeof import("sagascope/postgres").outboxWakeUps>;
declare class TimeoutError extends Error {}

declare module "*/hotel.js" {
  export function reserveRoom(): Promise<void>;
  export function releaseRoom(): Promise<void>;
  export function chargeCard(): Promise<void>;
}

declare module "*/shop.js" {
  export function charge(): Promise<void>;
  export function refund(): Promise<void>;
}

declare module "*/lib/sagas" {
  export function sagas(): import("sagascope").Client;
}

declare module "*/order.js" {
  export const order: import("sagascope").MachineDefinition;
}

declare module "*/providers.js" {
  export const bank: {
    charge(cents: number, key: string): Promise<{ id: string }>;
    refund(chargeKey: string): Promise<void>;
    pay(iban: string, key: string): Promise<void>;
    reverse(key: string): Promise<void>;
  };
  export const carrier: {
    ship(address: string, key: string): Promise<{ tracking: string }>;
    book(sku: string, key: string): Promise<{ id: string }>;
    reverse(key: string): Promise<void>;
  };
  export const stock: {
    reserve(sku: string, key: string): Promise<void>;
    reverse(key: string): Promise<void>;
  };
  export const licences: {
    extend(until: string, key: string): Promise<void>;
    reverse(key: string): Promise<void>;
  };
  export const airline: {
    book(city: string, key: string): Promise<{ euros: number }>;
    cancel(key: string): Promise<void>;
  };
  export const payouts: {
    send(iban: string, key: string): Promise<{ id: string }>;
    recall(key: string): Promise<void>;
  };
  export const fleet: { dispatch(vehicle: string, key: string): Promise<void> };
  export const mail: { send(text: string, key: string): Promise<void> };
}

declare module "*/services.js" {
  export const stock: {
    reserve(sku: string, key: string): Promise<void>;
    release(reservationKey: string): Promise<void>;
  };
  export const bank: {
    charge(card: string, cents: number, key: string): Promise<{ approved: boolean }>;
    lookup(key: string, since: Date): Promise<{ found: "applied" | "refused" | "nothing" }>;
    refund(chargeKey: string): Promise<void>;
  };
  export const carrier: { ship(address: string, key: string): Promise<void> };
  export const cards: {
    charge(card: string, key: string): Promise<void>;
    refund(chargeKey: string): Promise<void>;
  };
  export const coupons: { redeem(): Promise<number>; restore(): Promise<void> };
  export const licences: { grant(sku: string, key: string): Promise<void> };
  export const mail: { send(to: string, text: string): Promise<void> };
}

declare module "*/lib/sagas" {
  export function sagas(): import("sagascope/client/postgres").Client;
}

declare module "*/sagas/booking" {
  export const booking: typeof import("../../templates/starter/sagas/booking.js").booking;
}
