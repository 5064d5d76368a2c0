import { isError } from "../kernel/realm.ts";
import { errorMessage } from "../kernel/thrown.ts";
import { BrokerDeniedError, BrokerUnavailableError } from "./errors.ts";

/** A connection that opens on first use and reopens after it is lost. */
export interface Reconnecting<Connection> {
  /** Run `act` with the connection. A broken connection is dropped, and the next call opens a new one. */
  use<Result>(act: (connection: Connection) => Promise<Result>): Promise<Result>;
  /** Close this connection if it is still the current one. */
  drop(connection: Connection): void;
  close(): Promise<void>;
}

export interface ReconnectingOptions<Connection> {
  readonly broker: string;
  open(): Promise<Connection>;
  close(connection: Connection): Promise<unknown>;
  /** Whether an error is a response from the broker, which means that the connection still works. */
  isAnswer(error: unknown): boolean;
  /** Whether an error means that the credentials were rejected. */
  isDenied(error: unknown): boolean;
}

/**
 * Create a reconnecting connection. Connection errors are thrown as `BrokerUnavailableError`; the broker's error
 * responses are rethrown unchanged.
 */
export function createReconnecting<Connection>(
  options: ReconnectingOptions<Connection>,
): Reconnecting<Connection> {
  let current: Promise<Connection> | undefined;
  let isClosed = false;

  const unavailable = (error: unknown): BrokerUnavailableError => {
    if (error instanceof BrokerUnavailableError) return error;
    return new BrokerUnavailableError(options.broker, errorMessage(error), { cause: error });
  };
  const connect = async (): Promise<Connection> => {
    if (isClosed) throw new BrokerUnavailableError(options.broker, "is closed");
    const opening = current ?? options.open();
    current = opening;
    try {
      return await opening;
    } catch (error) {
      if (current === opening) current = undefined;
      // A missing package or invalid settings are not an outage.
      if (isError(error) && "fault" in error) throw error;
      throw options.isDenied(error)
        ? new BrokerDeniedError(options.broker, errorMessage(error), { cause: error })
        : unavailable(error);
    }
  };
  const drop = (connection: Connection, opened: Promise<Connection> | undefined): void => {
    if (current !== opened) return;
    current = undefined;
    void options.close(connection).catch(() => undefined);
  };

  return {
    async use(act) {
      const connection = await connect();
      const opened = current;
      try {
        return await act(connection);
      } catch (error) {
        if (options.isAnswer(error)) throw error;
        drop(connection, opened);
        throw unavailable(error);
      }
    },
    drop(connection) {
      const opened = current;
      void opened?.then(
        (now) => {
          if (now === connection) drop(connection, opened);
        },
        () => undefined,
      ); // a failure to connect is reported to the caller of `use`
    },
    async close() {
      isClosed = true;
      const closing = current;
      current = undefined;
      const connection = await closing?.catch(() => undefined);
      if (connection !== undefined) await options.close(connection).catch(() => undefined);
    },
  };
}
