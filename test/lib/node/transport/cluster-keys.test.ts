import { mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { isGraftError } from "../../../../src/lib/errors.ts";
import { openClusterKeys } from "../../../../src/lib/node/transport/cluster-keys.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const folder = mkdtempSync(join(tmpdir(), "graft-keys-"));
afterAll(() => rmSync(folder, { recursive: true }));

const A = "a1".repeat(32);
const B = "B2".repeat(32);
const C = "c3".repeat(40);

/** Writes a file as an editor does: to a temporary name first, and then renames it. */
function put(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
  return path;
}

const hex = (keys: readonly Uint8Array[]): string[] => keys.map((key) => Buffer.from(key).toString("hex"));

describe("the file of a cluster's keys", () => {
  test("holds one key per line, and blank lines and comments are skipped", () => {
    const file = put("good", `# since May\n${A}  # the old one\r\n\n  ${B}\n${C}`);
    const keys = openClusterKeys(file, new VirtualClock(), () => {});
    expect(hex(keys())).toEqual([A, B.toLowerCase(), C]);
  });

  test.each([
    ["nothing", "", "with 0 keys"],
    ["comments alone", "# none yet\n", "with 0 keys"],
    ["a short key", `${A}\n${"a1".repeat(31)}\n`, "line 2"],
    ["half a byte too much", `${A}a\n`, "line 1"],
    ["what is no hex", `${"zz".repeat(32)}\n`, "line 1"],
    ["two keys on a line", `${A} ${B}\n`, "line 1"],
    ["five keys", [A, B, C, A, B].join("\n"), "with 5 keys"],
  ])("is refused if it has %s, and the error shows no key", (_, text, place) => {
    const file = put("bad", text);
    let error: unknown;
    try {
      openClusterKeys(file, new VirtualClock(), () => {});
    } catch (thrown) {
      error = thrown;
    }
    if (!isGraftError(error)) throw new Error(String(error));
    expect([error.code, error.values.option]).toEqual(["INVALID_OPTION", "clusterKeyFile"]);
    expect(error.message).toContain(place);
    expect(error.message).not.toMatch(/a1a1|zzzz/);
  });

  test("is refused with its path if it is missing", () => {
    expect(() => openClusterKeys(join(folder, "none"), new VirtualClock(), () => {})).toThrow(/none \(ENOENT\)/);
  });

  test("is reloaded within a second of a change, which is logged once", () => {
    const clock = new VirtualClock();
    const reported: string[] = [];
    const file = put("changing", A);
    const keys = openClusterKeys(file, clock, (message, values) =>
      reported.push(`${message} ${JSON.stringify(values)}`),
    );
    put("changing", `${A}\n${B}\n`);
    expect(hex(keys())).toEqual([A]);
    clock.pass(1000);
    expect(hex(keys())).toEqual([A, B.toLowerCase()]);
    clock.pass(5000);
    keys();
    expect(reported).toHaveLength(1);
    expect(reported[0]).toContain('"keys":2');
    expect(reported[0]).not.toContain(A);
  });

  test.each([
    ["is broken", (name: string) => put(name, "x")],
    ["goes away", (name: string) => rmSync(join(folder, name))],
  ])("that %s leaves the previous keys in use, and the failure is logged", (_, spoil) => {
    const clock = new VirtualClock();
    const reported: string[] = [];
    const keys = openClusterKeys(put("spoilt", A), clock, (message) => reported.push(message));
    spoil("spoilt");
    clock.pass(1000);
    expect(hex(keys())).toEqual([A]);
    expect(reported).toEqual(["the cluster's keys could not be reloaded, so the previous keys stay in use"]);
    put("spoilt", C);
    clock.pass(1000);
    expect(hex(keys())).toEqual([C]);
  });
});
