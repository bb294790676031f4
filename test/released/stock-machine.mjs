/** The state machine that runs in the fixtures of release 0.2.0. Its commands must never change. */
import { defineMachine } from "../../dist/index.js";

export default defineMachine({
  initial: () => ({ left: {}, history: [] }),
  commands: {
    add(state, { item, n }) {
      if (n < 0) throw new Error("negative");
      state.left[item] = (state.left[item] ?? 0) + n;
      state.history.push([item, n]);
      return state.left[item];
    },
  },
  queries: { all: (state) => state },
});
