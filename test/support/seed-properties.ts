/** Runs before each test file, so that fast-check draws the same cases in every run. */
import { configureGlobal } from "fast-check";
import { SEED } from "./seed.ts";

configureGlobal({ seed: SEED });
