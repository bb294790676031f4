import fc from "fast-check";
import { expect, test } from "vitest";
import { Subscriptions } from "../../../../src/lab/simulator/environment/subscriptions.ts";
import { matches } from "../../../../src/lib/wire/subject-pattern.ts";

const SUBJECTS = ["graft.a", "graft.b", "graft.a.b", "_INBOX.a", "_INBOX.a.1", "_INBOX.b.1", "_INBOX"];
const PATTERNS = [...SUBJECTS, "graft.*", "graft.>", "_INBOX.*", "_INBOX.a.*", "_INBOX.b.>", "*.a", ">"];

const step = fc.record({
  pattern: fc.constantFrom(...PATTERNS),
  goes: fc.nat(20),
  requested: fc.constantFrom(...SUBJECTS),
});

test("the simulated NATS finds the same subscribers, in the same order, as a linear search", () => {
  fc.assert(
    fc.property(fc.array(step, { minLength: 20 }), (steps) => {
      let all: { id: number; subject: string[] }[] = [];
      const subscriptions = new Subscriptions<(typeof all)[number]>();
      for (const [id, { pattern, goes, requested }] of steps.entries()) {
        const comes = { id, subject: pattern.split(".") };
        subscriptions.add(comes);
        subscriptions.remove((one) => one.id === goes);
        all = [...all, comes].filter((one) => one.id !== goes);
        expect(subscriptions.to(requested).all).toEqual(
          all.filter(({ subject }) => matches(subject, requested.split("."))),
        );
      }
    }),
  );
});

test("a reply is matched only against the subscriptions of its own inbox", () => {
  const subscriptions = new Subscriptions();
  let looks = 0;
  for (let client = 0; client < 1000; client++)
    subscriptions.add({
      get subject() {
        looks += 1;
        return ["_INBOX", String(client), "*"];
      },
    });
  looks = 0;
  expect(subscriptions.to("_INBOX.7.1").all).toHaveLength(1);
  expect(looks).toBe(1);
});
