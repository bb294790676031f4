/** Each fixture is a record that `graft nats-config` has written for `shop` and `batch`, and then for `shop` alone. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { UsedKeys } from "../../src/cli/commands/nats-config/used-keys.ts";
import { LEVEL_4_RELEASES } from "./fixture-files.ts";

test.each([".", ...LEVEL_4_RELEASES])(
  "a stored record of keys still refuses the revoked key, and accepts the active one (in %s)",
  (name) => {
    const folder = join(import.meta.dirname, "fixtures", name);
    const keyOf = (user: string): string =>
      new RegExp(` ${user} (U\\w+)`).exec(readFileSync(join(folder, "graft-keys.txt"), "utf8"))?.[1] ?? "";
    const used = new UsedKeys(folder, "graft", new Map());
    expect(() => used.refuseRevoked("batch", keyOf("batch"), "batch.pub")).toThrow("revoked key");
    expect(() => used.refuseRevoked("shop", keyOf("shop"), "shop.pub")).not.toThrow();
  },
);
