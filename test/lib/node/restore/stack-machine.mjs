/**
 * A typed state machine whose command needs stack in proportion to its input: eight bytes for each argument of a call.
 */
import { defineMachine } from "../../../../dist/index.js";

export default defineMachine({
  initial: () => ({ done: 0, padding: 0 }),
  commands: {
    /** @param {number} count */
    pad(state, count) {
      state.padding = count;
    },
    /** @param {number} count */
    spread(state, count) {
      state.done += Math.max(...Array(count + state.padding).fill(1));
    },
  },
  queries: { done: (state) => state.done },
});
