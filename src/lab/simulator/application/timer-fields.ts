/**
 * Checks that Node's timers have the private fields that `timers.ts` uses. Without them, an application's
 * timers would never fire.
 */
import { createHook } from "node:async_hooks";
import { hostTime } from "../../../lib/platform/host-time.ts";
import { privateFieldsChanged } from "../../../lib/platform/private-fields.ts";

type Fields = Readonly<Record<string, unknown>>;

const SAMPLE_MS = 1234;

const ignore = (): void => {};

/**
 * Returns a copy of the fields that the timer has when its constructor calls the hooks, which is
 * when `timers.ts` reads them.
 */
function fieldsAtConstruction(type: "Timeout" | "Immediate", create: () => unknown): Fields {
  let fields: Fields = {};
  const init = (_id: number, createdType: string, _trigger: number, resource: object): void => {
    if (createdType === type) fields = { ...resource };
  };
  const hook = createHook({ init }).enable();
  try {
    create();
  } finally {
    hook.disable();
  }
  return fields;
}

/** @throws Error that names the version of Node.js, if a field is missing or means something else. */
export function checkTimerFields(): void {
  const interval = fieldsAtConstruction("Timeout", () => hostTime.setInterval(ignore, SAMPLE_MS, "argument").close());
  const immediate = fieldsAtConstruction("Immediate", () => hostTime.setImmediate(ignore));
  const isIntervalKnown =
    interval._onTimeout === ignore &&
    interval._idleTimeout === SAMPLE_MS &&
    interval._repeat === SAMPLE_MS &&
    String(interval._timerArgs) === "argument";
  const isImmediateKnown = typeof immediate._onImmediate === "function" && "_argv" in immediate;
  if (!isIntervalKnown || !isImmediateKnown) throw privateFieldsChanged("simulate an application");
}
