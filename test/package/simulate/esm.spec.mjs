import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { simulate } from "graft-ts/lab";
import defineTests from "./tests.cjs";

defineTests(
  test.concurrent,
  simulate,
  (ms) => sleep(ms),
  () => randomUUID(),
);
