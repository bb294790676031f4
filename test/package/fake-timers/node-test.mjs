// Runs the scenario under the fake timers of `node:test`. With the argument "before", they are enabled
// before the package is loaded.
import { mock } from "node:test";
import useUnderFakeTimers from "./scenario.cjs";

const isFakedFirst = process.argv[2] === "before";
if (isFakedFirst) mock.timers.enable();
const graft = await import("graft-ts");
const lab = await import("graft-ts/lab");
if (!isFakedFirst) mock.timers.enable();
await useUnderFakeTimers({ graft, lab, advance: (ms) => mock.timers.tick(ms), restore: () => mock.timers.reset() });
process.stdout.write("done\n");
