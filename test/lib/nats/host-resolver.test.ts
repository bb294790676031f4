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

test("a new answer replaces the remembered one", async () => {
  const { resolve } = await resolverWith(async () => [{ address: "127.0.0.2" }]);
  expect(await resolve()).toEqual(["127.0.0.2"]);
});

test("while a lookup waits, the remembered addresses are used and no further lookup is queued", async () => {
  const { lookup, resolve } = await resolverWith(() => new Promise(() => {}));
  expect([await resolve(), await resolve(), lookup.mock.calls.length]).toEqual([["127.0.0.1"], ["127.0.0.1"], 2]);
});

test("the addresses outlast a failure of the resolver, but not the removal of the name", async () => {
  const codes = ["EAI_AGAIN", "ENOTFOUND"];
  const { resolve } = await resolverWith(() => failure(codes.shift() ?? ""));
  expect(await resolve()).toEqual(["127.0.0.1"]);
  await expect(resolve()).rejects.toMatchObject({ code: "ENOTFOUND" });
});
