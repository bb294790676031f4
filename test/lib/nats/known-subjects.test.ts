/**
 * `KnownSubjects` caches built and parsed NATS subjects. The cached results must be correct, and the cache must be
 * bounded.
 */
import { expect, test } from "vitest";
import { fromAll, fromTo, parseSubject } from "../../../src/lib/nats/subjects.ts";
import { KnownSubjects } from "../../../src/lib/node/transport/endpoint.ts";

test("a cached subject equals a freshly built or parsed one, for each receiver and for broadcasts", () => {
  const known = new KnownSubjects("c", "n1");
  for (let round = 0; round < 2; round++) {
    expect(known.to(null)).toBe(fromAll("c", "n1"));
    expect(known.to("n2")).toBe(fromTo("c", "n1", "n2"));
    expect(known.to("n3")).toBe(fromTo("c", "n1", "n3"));
    for (const subject of [fromTo("c", "n2", "n1"), fromAll("c", "n2"), "graft.c.from.n2", "x"])
      expect(known.addressesOf(subject)).toEqual(parseSubject(subject));
  }
});

test("a parsed subject is cached, but is dropped once more subjects have been seen than a cluster can have", () => {
  const known = new KnownSubjects("c", "n1");
  const first = known.addressesOf(fromAll("c", "n2"));
  expect(known.addressesOf(fromAll("c", "n2"))).toBe(first);
  for (let nonMember = 0; nonMember < 256; nonMember++) known.addressesOf(fromAll("c", `s${nonMember}`));
  expect(known.addressesOf(fromAll("c", "n2"))).not.toBe(first);
});
