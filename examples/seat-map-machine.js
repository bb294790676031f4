/** A typed state machine that keeps the seats of a hall. `seat-map.js` shows them in a browser. */
import { defineMachine } from "graft-ts";

export default defineMachine({
  initial: () => ({ seats: { A1: "free", A2: "free", A3: "free", B1: "free", B2: "free", B3: "free" } }),
  commands: {
    book({ seats }, seat) {
      if (!(seat in seats)) throw new Error("there is no such seat");
      if (seats[seat] !== "free") throw Object.assign(new Error("that seat is not free"), { code: "TAKEN" });
      seats[seat] = "taken";
    },
  },
  queries: { seatMap: ({ seats }) => seats },
});
