import type { Inflow } from "./broker-driver.ts";

/** The inflow of a driver that can limit a fetch in bytes. */
export interface SizedInflow extends Inflow {
  /** The free buffer space. A fetch may return one message more than fits. */
  roomBytes?(): number;
}

/** Limits a subscription in bytes. Each limit admits the message that crosses it, so a message of any size proceeds. */
export interface ByteWindow {
  /** The bytes that may still be fetched. */
  roomBytes(): number;
  /** The messages that may still be fetched, if they are as large as those of the last fetch. */
  room(): number;
  /** The bytes that may still be dispatched. */
  dispatchBytes(): number;
  fetched(messages: number, bytes: number): void;
  /** Count messages that are being handled; a negative size ends that. */
  addInFlight(bytes: number): void;
  /** Count pending acknowledgements, which retain their messages. Beyond one window, they take up its room. */
  addAcking(bytes: number): void;
}

export function createByteWindow(bytesMax: number, bufferedBytes: () => number): ByteWindow {
  let inFlightBytes = 0;
  let ackingBytes = 0;
  let meanBytes = 1;
  const dispatchBytes = (): number =>
    bytesMax - inFlightBytes - Math.max(0, ackingBytes - bytesMax);
  const roomBytes = (): number => Math.max(0, dispatchBytes() - bufferedBytes());
  return {
    roomBytes,
    room: () => Math.ceil(roomBytes() / meanBytes),
    dispatchBytes,
    fetched(messages, bytes) {
      if (messages > 0) meanBytes = Math.max(1, bytes / messages);
    },
    addInFlight(bytes) {
      inFlightBytes += bytes;
    },
    addAcking(bytes) {
      ackingBytes += bytes;
    },
  };
}
