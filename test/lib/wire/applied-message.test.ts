/** The message that reports a digest of applied entries: round trips and invalid input. */
import { describe, expect, test } from "vitest";
import type { AppliedMessage } from "../../../src/lib/service/ports/applied.ts";
import { decodeAppliedMessage, encodeAppliedMessage } from "../../../src/lib/wire/applied-message.ts";

const MESSAGE: AppliedMessage = {
  clusterId: "c1",
  member: { id: "n1", incarnation: "a1" },
  block: { from: 1, to: 256, digest: "0123456789abcdef" },
};
const KEY = Buffer.alloc(32, 1);
const OTHER = Buffer.alloc(32, 2);

describe("a message with the digest of applied entries", () => {
  test("survives a round trip, with and without a cluster key", () => {
    for (const keys of [[], [KEY]])
      expect(decodeAppliedMessage(encodeAppliedMessage(MESSAGE, keys), keys)).toEqual({ ok: true, message: MESSAGE });
  });

  test("is refused by a node with a cluster key if it is unsigned, signed with another key, or altered", () => {
    const signed = encodeAppliedMessage(MESSAGE, [KEY]);
    expect(decodeAppliedMessage(encodeAppliedMessage(MESSAGE, []), [KEY])).toEqual({
      ok: false,
      problem: "unauthenticated",
    });
    expect(decodeAppliedMessage(signed, [OTHER])).toEqual({ ok: false, problem: "unauthenticated" });
    signed[40] = (signed[40] ?? 0) ^ 1;
    expect(decodeAppliedMessage(signed, [KEY])).toEqual({ ok: false, problem: "unauthenticated" });
  });

  test("that is signed is refused by a node without a cluster key", () => {
    expect(decodeAppliedMessage(encodeAppliedMessage(MESSAGE, [KEY]), [])).toEqual({
      ok: false,
      problem: "unexpectedSignature",
    });
  });

  test.each(["", "{", "null", "[]", '{"clusterId":"c1"}', JSON.stringify({ ...MESSAGE, x: 1 })])(
    "is malformed if its content is %j",
    (text) => {
      const bytes = Buffer.concat([Buffer.alloc(32), Buffer.from(text)]);
      expect(decodeAppliedMessage(bytes, [])).toEqual({ ok: false, problem: "malformed" });
    },
  );

  test("that exceeds the size limit is refused", () => {
    expect(decodeAppliedMessage(Buffer.alloc(2000), [])).toEqual({ ok: false, problem: "tooLarge" });
  });
});
