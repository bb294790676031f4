import { inject } from "vitest";

declare module "vitest" {
  interface ProvidedContext {
    isSoak: boolean;
  }
}

/** Chooses the size of a test: the usual one, or the full one under `--mode soak`. */
export const repeats = <T = number>(usual: T, full: T): T => (inject("isSoak") ? full : usual);
