import { inject } from "vitest";

declare module "vitest" {
  interface ProvidedContext {
    isSoak: boolean;
  }
}

/** Chooses the size of a test, such as a number of repetitions: `full` under `npm run soak`, and otherwise `usual`. */
export const repeats = <T = number>(usual: T, full: T): T => (inject("isSoak") ? full : usual);
