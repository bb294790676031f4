/** The fixture is the record that `graft nats-config` has written for `shop` and `batch`, and then for `shop` alone. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { UsedKeys } from "../../src/cli/commands/nats-config/used-keys.ts";

const FOLDER = fileURLToPath(new URL("fixtures/", import.meta.url));

const keyOf = (user: string): string =>
  new RegExp(` ${user} (U\\w+)`).exec(readFileSync(`${FOLDER}graft-keys.txt`, "utf8"))?.[1] ?? "";

test("a stored record of keys still refuses the revoked key, and accepts the active one", () => {
  const used = new UsedKeys(FOLDER, "graft", new Map());
  expect(() => used.refuseRevoked("batch", keyOf("batch"), "batch.pub")).toThrow("revoked key");
  expect(() => used.refuseRevoked("shop", keyOf("shop"), "shop.pub")).not.toThrow();
});
