/** What the command lines of the simulator's commands share. */

import { type Text, textsOf, translatorFor } from "../../../i18n/messages.ts";
import { FIRST_SEED_MAX, SEEDS_MAX } from "../../../lab/simulator/application/options.ts";
import { required, wholeNumber } from "../../args/arguments.ts";
import { type Flag, valueFlag } from "../../args/flags.ts";
import type { GivenValues } from "../../args/given-values.ts";

export const simulateText = textsOf(translatorFor);

/** A flag that takes a whole number. Its limits serve both the parser and the message about a wrong value. */
interface NumberFlag extends Flag {
  readonly min: number;
  readonly max: number;
}

export const numberFlag = (name: string, min: number, max: number, help: Text, byDefault?: number): NumberFlag => ({
  ...valueFlag(name, "N", byDefault?.toString(), {
    help,
    allowed: simulateText("simulate.allowed.number", { min, max }),
  }),
  min,
  max,
});

/** Returns the flag's value, or else its default. @throws UsageError */
export const requiredNumber = (given: GivenValues, { name, min, max }: NumberFlag): number =>
  required(given, name, wholeNumber(min, max));

/** Returns null if the flag was not given. @throws UsageError */
export const optionalNumber = (given: GivenValues, flag: NumberFlag): number | null =>
  given.has(flag.name) ? requiredNumber(given, flag) : null;

export const SEEDS_FLAG = numberFlag("seeds", 1, SEEDS_MAX, "simulate.help.seeds", 100);
export const SEED_FLAG = numberFlag("seed", 0, FIRST_SEED_MAX, "simulate.help.seed", 1);
export const THREADS_FLAG = numberFlag("threads", 1, 256, "simulate.help.threads");
