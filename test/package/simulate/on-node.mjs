import { randomUUID } from "node:crypto";
import { describe, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { simulate } from "graft-ts/lab";
import defineTests from "./tests.cjs";

describe("simulate", { concurrency: true }, () =>
  defineTests(
    test,
    simulate,
    (ms) => sleep(ms),
    () => randomUUID(),
  ),
);
