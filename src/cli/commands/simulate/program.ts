/** The name by which messages call the simulator. */

/** The name of the simulator's commands in a checkout. */
export const SIMULATE_PROGRAM = "npm run simulate --";

/** Returns how the user of `program` calls the simulator. An installed package has `graft`, but no npm scripts. */
export const simulatorBeside = (program: string): string =>
  program.startsWith("graft ") ? "graft simulate" : SIMULATE_PROGRAM;
