import { vi } from "vitest";
import { POLL } from "./poll.ts";

/** Calls `check` until it no longer throws, and returns its result. For a single value, `expect.poll` is shorter. */
export const eventually = <T>(check: () => T | Promise<T>): Promise<T> => vi.waitFor(check, POLL);
