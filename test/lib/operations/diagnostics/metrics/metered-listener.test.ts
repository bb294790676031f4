import { expect, test } from "vitest";
import { MeteredListener } from "../../../../../src/lib/operations/diagnostics/metrics/metered-listener.ts";
import type { ClientRequest, ClientResponse, Respond } from "../../../../../src/lib/service/ports/client-listener.ts";
import { VirtualClock } from "../../../../support/virtual-clock.ts";

const READ: ClientRequest = { type: "read", consistency: "stale", query: new Uint8Array() };
const OK: ClientResponse = { type: "ok", index: 1, result: new Uint8Array() };

test("MeteredListener counts requests, answers, errors and latency, and keeps its counts when it is closed and opened again", () => {
  const clock = new VirtualClock();
  let submit: (request: ClientRequest, respond: Respond) => void = () => {};
  let shut = 0;
  const inner = {
    open(onRequest: typeof submit) {
      submit = onRequest;
    },
    close() {
      shut += 1;
    },
  };
  const listener = new MeteredListener(inner, clock);
  const waiting: Respond[] = [];
  const received: ClientResponse[] = [];
  listener.open((_, respond) => waiting.push(respond));
  expect(listener.isOpen).toBe(true);
  for (const request of [{ type: "register" } as const, READ, READ]) submit(request, (answer) => received.push(answer));
  clock.pass(5);
  const error = { type: "error", code: "OVERLOADED", message: "full", mayHaveExecuted: false, leader: null } as const;
  waiting[0]?.(OK);
  waiting[1]?.(error);
  listener.close();
  listener.open((_, respond) => respond(OK));
  submit(READ, (answer) => received.push(answer));
  expect(received).toEqual([OK, error, OK]);
  expect([listener.isOpen, shut]).toEqual([true, 1]);
  expect(listener.proposals).toEqual({ requests: 1, answered: 1, errors: 0, lastError: "", totalMs: 5 });
  expect(listener.reads).toEqual({ requests: 3, answered: 2, errors: 1, lastError: "OVERLOADED: full", totalMs: 5 });
});
