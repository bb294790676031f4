/** A later version of `ledger-machine.mjs`. It has another `initial` and none of the commands, and only reads. */
import { defineMachine } from "../../dist/index.js";

export default defineMachine({
  initial: () => ({}),
  commands: { count: (state) => Object.keys(state.accounts).length },
  queries: { all: (state) => state },
});
