import fc from "fast-check";
import { expect, test } from "vitest";
import {
  directSubject,
  eventSender,
  events,
  fromAll,
  fromTo,
  isInbox,
  liveness,
  parseSubject,
  proposals,
  reads,
  subscriptionToAll,
  subscriptionToOne,
  subscriptionToOwnName,
} from "../../../src/lib/nats/subjects.ts";
import { name } from "../wire/arbitraries.ts";

test("the functions that build NATS subjects return the documented subjects", () => {
  expect(fromAll("zy", "n1")).toBe("graft.zy.from.n1.all");
  expect(fromTo("zy", "n1", "n2")).toBe("graft.zy.from.n1.to.n2");
  expect(subscriptionToAll("zy")).toBe("graft.zy.from.*.all");
  expect(subscriptionToOne("zy", "n2")).toBe("graft.zy.from.*.to.n2");
  expect(subscriptionToOwnName("zy", "n1")).toBe("graft.zy.from.n1.>");
  expect(liveness("zy", "n1")).toBe("graft-alive.zy.n1");
  expect([proposals("zy"), reads("zy")]).toEqual(["graft.zy.propose", "graft.zy.read"]);
  expect(directSubject("n1", reads("zy"))).toBe("graft.zy.read.n1");
});

test("the sender is parsed from an event subject, and other subjects give null", () => {
  fc.assert(fc.property(name, name, (cluster, id) => eventSender(events(cluster, id)) === id));
  for (const other of [
    "graft.zy.events",
    "graft.zy.events.*",
    "graft.zy.events.n1.x",
    "graft.zy.form.n1",
    "x.zy.events.n1",
  ])
    expect(eventSender(other), other).toBeNull();
});

test("parseSubject recovers the cluster, sender and receiver, even if a name equals a fixed token such as all or from", () => {
  const tricky = fc.oneof(name, fc.constantFrom("all", "to", "from", "graft"));
  fc.assert(
    fc.property(tricky, tricky, tricky, (cluster, from, to) => {
      expect(parseSubject(fromAll(cluster, from))).toEqual({ cluster, from, to: null });
      expect(parseSubject(fromTo(cluster, from, to))).toEqual({ cluster, from, to });
    }),
  );
});

test("parseSubject returns null for a subject that does not carry Raft messages between nodes", () => {
  const others = [
    "",
    "graft",
    "graft.zy.from.n1",
    "graft.zy.from.n1.all.x",
    "graft.zy.from.n1.to",
    "graft.zy.from.n1.to.n2.x",
    "graft.zy.from..all",
    "graft.zy.from.*.all",
    "graft.zy.from.n1.to.>",
    "graft.zy.events.n1",
    "raft.zy.from.n1.all",
    `graft.zy.from.${"x".repeat(65)}.all`,
    "graft-alive.zy.n1",
  ];
  for (const subject of others) expect(parseSubject(subject), subject).toBeNull();
});

test("building a subject throws for a name that is empty or contains a wildcard, a dot, whitespace or a non-ASCII character", () => {
  for (const bad of ["", "*", ">", "a.b", "a b", "n\r\nPUB x 0", "é"]) {
    expect(() => fromAll(bad, "n1")).toThrow(TypeError);
    expect(() => fromTo("zy", bad, "n2")).toThrow(TypeError);
    expect(() => fromTo("zy", "n1", bad)).toThrow(TypeError);
    expect(() => subscriptionToOne("zy", bad)).toThrow(TypeError);
    expect(() => liveness(bad, "n1")).toThrow(TypeError);
  }
});

test("isInbox accepts a client's reply subject, and refuses the subjects of the cluster and of the NATS server", () => {
  for (const inbox of ["_INBOX.abc.1", "my.replies", "graftless.x"]) expect(isInbox(inbox), inbox).toBe(true);
  for (const own of ["", "graft.zy.from.n1.all", "graft.zy.propose", "graft-alive.zy.n1", "$SYS.x", "$SRV.PING"])
    expect(isInbox(own), own).toBe(false);
});
