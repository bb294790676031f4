/**
 * A typed state machine that keeps a shop's stock. Every node loads this module; `stock.ts`
 * starts a cluster and calls it.
 */
import { defineMachine } from "graft-ts";

interface Amount {
  item: string;
  n: number;
}

export default defineMachine({
  initial: () => ({ left: {} as Record<string, number> }),
  commands: {
    add(state, { item, n }: Amount) {
      state.left[item] = (state.left[item] ?? 0) + n;
    },
    take(state, { item, n }: Amount) {
      const left = state.left[item] ?? 0;
      if (left < n) throw new Error(`only ${left} left`);
      state.left[item] = left - n;
      return left - n;
    },
  },
  queries: {
    left: (state, item: string) => state.left[item] ?? 0,
  },
});
