/**
 * Finds ports for tests that choose a port some time before they listen on it. The ports lie below the range that the
 * system uses for `listen(0)` and outgoing connections, so a concurrent test is not given one of them.
 */
import { createServer } from "node:net";

const FIRST_PORT = 12_000;
const PORT_COUNT = 20_000;
const PORTS_PER_PROCESS = 37;

let cursor = process.pid * PORTS_PER_PROCESS;

export const isPortFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });

/** Returns a different free port of the loopback address at each call. */
export async function freePort(): Promise<number> {
  for (let tries = 0; tries < PORT_COUNT; tries++) {
    const port = FIRST_PORT + (cursor++ % PORT_COUNT);
    if (await isPortFree(port)) return port;
  }
  throw new Error("No port of the loopback address is free.");
}
