import { expect, test } from "vitest";
import { ATTEMPTS_KEPT, SeenAttempts } from "../../../../src/lib/node/server/seen-attempts.ts";
import type { DecodedRequest } from "../../../../src/lib/wire/listener-codec.ts";

const command = (clientId: number, sequence: number): DecodedRequest => ({
  ok: true,
  request: { type: "propose", clientId, sequence, command: new Uint8Array() },
});

test("a command counts as a duplicate delivery only if its inbox, client id and sequence number were all seen together before", () => {
  const seen = new SeenAttempts();
  const all = (): boolean[] => [
    seen.isRepeated("_INBOX.a", [command(1, 1)]),
    seen.isRepeated("_INBOX.b", [command(1, 1)]),
    seen.isRepeated("_INBOX.a", [command(2, 1)]),
    seen.isRepeated("_INBOX.a", [command(1, 2)]),
  ];
  expect(all()).not.toContain(true);
  expect(all()).not.toContain(false);
});

test("a command without a session never counts as a duplicate delivery", () => {
  const seen = new SeenAttempts();
  for (let time = 0; time < 2; time++) expect(seen.isRepeated("_INBOX.a", [command(0, 0)])).toBe(false);
});

test("SeenAttempts always remembers the most recent commands, and forgets old ones", () => {
  const seen = new SeenAttempts();
  const isRepeated = (sequence: number): boolean => seen.isRepeated("_INBOX.a", [command(1, sequence)]);
  for (let sequence = 1; sequence <= 2 * ATTEMPTS_KEPT + 1; sequence++) {
    isRepeated(sequence);
    expect(isRepeated(Math.max(1, sequence - ATTEMPTS_KEPT + 1))).toBe(true);
  }
  expect(isRepeated(1)).toBe(false);
});
