import { getEventListeners } from "node:events";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { LoginRefused } from "../../../src/lib/nats/diagnosis.ts";
import { Dialer } from "../../../src/lib/nats/dialer.ts";
import { VirtualClock } from "../../support/virtual-clock.ts";

/** How a fake server treats a login. A number means that the login succeeds after that many ms. */
type Behaviour = number | "silent" | "down" | "refuses" | "lame";

// Fix the random numbers, so that the dialer tries servers in the given order, and each random wait is nearly its
// maximum.
beforeEach(() => void vi.spyOn(Math, "random").mockReturnValue(0.9999));
afterEach(() => void vi.restoreAllMocks());

function network(
  hosts: Record<string, Behaviour>,
  names: Record<string, string[]> = {},
  given = Object.keys(hosts),
  lookupMs = 0,
) {
  const clock = new VirtualClock();
  const attempts: { ip: string; atMs: number; tlsName: string | undefined }[] = [];
  const open = new Set<string>();
  const dialer = new Dialer({
    servers: given.map((host) => `nats://${host}`),
    timeoutMs: 2500,
    clock,
    resolve: async (host) => {
      if (lookupMs > 0 && host in names) await new Promise<void>((resolve) => clock.at(lookupMs, resolve));
      return names[host] ?? [host];
    },
    logIn: ({ ip, tlsName }, signal) =>
      new Promise<{ ip: string; isShuttingDown: boolean; close(): void }>((resolve, reject) => {
        attempts.push({ ip, tlsName, atMs: clock.nowMs() });
        const behaviour = hosts[ip];
        if (behaviour === "down") return reject(new Error("ECONNREFUSED"));
        if (behaviour === "refuses") return reject(new LoginRefused("'Authorization Violation'"));
        signal.addEventListener("abort", () => reject(signal.reason));
        if (behaviour === "silent") return;
        clock.at(clock.nowMs() + (behaviour === "lame" ? 0 : (behaviour ?? 0)), () => {
          if (signal.aborted) return;
          open.add(ip);
          resolve({ ip, isShuttingDown: behaviour === "lame", close: () => void open.delete(ip) });
        });
      }),
  });
  /**
   * Advances the virtual clock by `ms`. Returns the value or the error of `work`, or "pending" if it has not settled.
   */
  const run = async <T>(work: Promise<T>, ms: number): Promise<T | Error | "pending"> => {
    let outcome: T | Error | "pending" = "pending";
    const keep = (value: T | Error): void => {
      outcome = value;
    };
    work.then(keep, keep);
    for (let passed = 0; passed <= ms; passed += 10) {
      await new Promise(setImmediate);
      if (passed < ms) clock.pass(10);
    }
    return outcome;
  };
  return { clock, dialer, attempts, open, run };
}

const never = new AbortController().signal;

test("a login gets its whole timeout after a DNS lookup of 5 s, even if another listed server is down", async () => {
  const { dialer, run } = network({ down: "down", a: 2000 }, { slow: ["a"] }, ["down", "slow"], 5000);
  expect(await run(dialer.connect(30_000), 7100)).toMatchObject({ ip: "a" });
});

test("connect() gives up within a few seconds when a DNS lookup hangs, or when all servers are silent", async () => {
  const slow = network({ a: 0 }, { slow: ["a"] }, ["slow"], 60_000);
  expect(await slow.run(slow.dialer.connect(1000), 3600)).toBeInstanceOf(Error);
  const silent = network({ a: "silent", b: "silent" });
  expect(await silent.run(silent.dialer.connect(30_000), 2600)).toBeInstanceOf(Error);
});

test.each([1, 3, 20])(
  "with %i servers whose logins each take 2 s, the dialer connects and leaves only one connection open",
  async (count) => {
    const { dialer, open, run } = network(Object.fromEntries(Array.from({ length: count }, (_, n) => [`s${n}`, 2000])));
    expect(await run(dialer.connect(), 3000)).toMatchObject({ ip: "s0" });
    expect([...open]).toEqual(["s0"]);
    expect(
      await run(
        dialer.reconnect(never, () => {}),
        2100,
      ),
    ).toHaveProperty("ip");
  },
);

test("the dialer moves on from a silent address after a fraction of a second, and from a closed port at once", async () => {
  const silent = network({ a: "silent", b: "silent", c: 0 });
  expect(await silent.run(silent.dialer.connect(), 450)).toMatchObject({ ip: "c" });
  const down = network({ a: "down", b: "down", c: 0 });
  expect(await down.run(down.dialer.connect(), 10)).toMatchObject({ ip: "c" });
  expect([silent.clock.pending, down.clock.pending]).toEqual([0, 0]);
});

test("the dialer tries every IP address of a host name, and uses the host name for TLS each time", async () => {
  const { dialer, attempts, run } = network({ x: "silent", y: 1000 }, { "nats.test": ["x", "y"] }, ["nats.test"]);
  expect(await run(dialer.connect(), 1300)).toMatchObject({ ip: "y" });
  expect(attempts.map(({ tlsName }) => tlsName)).toEqual(["nats.test", "nats.test"]);
});

test("when one server refuses the login and another is silent, the dialer reports the refusal", async () => {
  const { dialer, run } = network({ a: "refuses", b: "silent" });
  expect(await run(dialer.connect(), 2510)).toBeInstanceOf(LoginRefused);
});

test("a refusal names an IPv6 server as its URL does", async () => {
  const dialer = new Dialer({
    servers: ["nats://[::1]:4223"],
    timeoutMs: 2500,
    clock: new VirtualClock(),
    resolve: async (host) => [host],
    logIn: () => Promise.reject(new LoginRefused("'Authorization Violation'")),
  });
  await expect(dialer.connect()).rejects.toMatchObject({ server: "[::1]:4223" });
});

test("the dialer retries a server that refuses the login at growing intervals, and resets the interval after a successful login", async () => {
  const hosts: Record<string, Behaviour> = { a: "refuses" };
  const { dialer, attempts, run } = network(hosts);
  const waits = (): number[] => attempts.slice(1).map(({ atMs }, n) => atMs - (attempts[n]?.atMs ?? 0));
  const reconnecting = dialer.reconnect(never, () => {});
  await run(reconnecting, 18_000);
  expect(waits()).toEqual([500, 1000, 2000, 4000, 5000, 5000]);
  hosts.a = 0;
  expect(await run(reconnecting, 5000)).toMatchObject({ ip: "a" });
  hosts.a = "refuses";
  attempts.length = 0;
  await run(
    dialer.reconnect(never, () => {}),
    1000,
  );
  expect(waits()).toEqual([500]);
});

test("servers that refuse logins or stay silent do not delay the reconnect to another server that has just come back", async () => {
  const hosts: Record<string, Behaviour> = { a: "refuses", b: "silent", c: "down" };
  const { dialer, run } = network(hosts);
  const reconnecting = dialer.reconnect(never, () => {});
  await run(reconnecting, 8000);
  hosts.c = 0;
  expect(await run(reconnecting, 170)).toMatchObject({ ip: "c" });
});

test("with only a lame-duck server available, reconnect() connects to it, but findOther() keeps searching", async () => {
  const { clock, dialer, open, run } = network({ a: "lame", b: "down" });
  const search = new AbortController();
  const moving = dialer.findOther(search.signal);
  expect([await run(moving, 3100), open.size]).toEqual(["pending", 0]);
  search.abort();
  expect([await run(moving, 0), clock.pending]).toEqual([null, 0]);
  expect(
    await run(
      dialer.reconnect(never, () => {}),
      1100,
    ),
  ).toMatchObject({ ip: "a" });
});

test("the dialer reconnects only to the most recently announced servers, and uses the announcing server's name for TLS", async () => {
  const hosts: Record<string, Behaviour> = { a: 0, "127.0.0.2": 0, "127.0.0.3": 0 };
  const { dialer, attempts, run } = network(hosts, {}, ["a"]);
  await run(dialer.connect(), 10);
  dialer.learn(["127.0.0.2:4222", "127.0.0.3:4222"]);
  dialer.learn(["127.0.0.3:4222", "not an address"]);
  await run(
    dialer.reconnect(never, () => {}),
    10,
  );
  expect(attempts.slice(1)).toMatchObject([{ ip: "127.0.0.3", tlsName: "a" }]);
});

test("many connections that share a signal add one listener to it, and all end when it aborts", async () => {
  const cancel = new AbortController();
  const attempts = Array.from({ length: 20 }, () => network({ a: "silent" }).dialer.connect(0, cancel.signal));
  expect(getEventListeners(cancel.signal, "abort")).toHaveLength(1);
  cancel.abort();
  for (const { status } of await Promise.allSettled(attempts)) expect(status).toBe("rejected");
});
