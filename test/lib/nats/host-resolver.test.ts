import dns from "node:dns/promises";
import { afterEach, expect, test, vi } from "vitest";
import { HostResolver } from "../../../src/lib/nats/host-resolver.ts";

afterEach(() => void vi.restoreAllMocks());

const failure = (code: string): Promise<never> => Promise.reject(Object.assign(new Error(code), { code }));

/** A resolver that has resolved "nats.test" once. Later lookups are answered by `next`. */
async function resolverWith(next: () => Promise<unknown>) {
  const lookup = vi.spyOn(dns, "lookup").mockImplementation(next as never);
  lookup.mockResolvedValueOnce([{ address: "127.0.0.1" }] as never);
  const resolver = new HostResolver();
  await resolver.resolve("nats.test");
  return { lookup, resolve: () => resolver.resolve("nats.test") };
}

test("a new DNS answer replaces the cached addresses", async () => {
  const { resolve } = await resolverWith(async () => [{ address: "127.0.0.2" }]);
  expect(await resolve()).toEqual(["127.0.0.2"]);
});

test("while a DNS lookup hangs, the cached addresses are used, and no further lookup is started", async () => {
  const { lookup, resolve } = await resolverWith(() => new Promise(() => {}));
  expect([await resolve(), await resolve(), lookup.mock.calls.length]).toEqual([["127.0.0.1"], ["127.0.0.1"], 2]);
});

test("the cached addresses are used when DNS fails temporarily, but not when the name no longer exists", async () => {
  const codes = ["EAI_AGAIN", "ENOTFOUND"];
  const { resolve } = await resolverWith(() => failure(codes.shift() ?? ""));
  expect(await resolve()).toEqual(["127.0.0.1"]);
  await expect(resolve()).rejects.toMatchObject({ code: "ENOTFOUND" });
});
