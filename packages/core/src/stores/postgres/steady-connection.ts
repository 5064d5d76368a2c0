/**
 * Connection options for a network that drops packets silently: a connection attempt times out as an outage, and idle connections
 * use TCP keepalive. `watchAnswers` covers connections that are waiting for a response.
 */
export const STEADY_CONNECTION = {
  connectionTimeoutMillis: 10_000,
  keepAlive: true,
  keepAliveInitialDelayMillis: 10_000,
} as const;
