/** A typed state machine that keeps the seats of a hall. `seat-map.js` shows them in a browser. */
import { defineMachine } from "graft-ts";

export default defineMachine({
  initial: () => ({ seats: { A1: "free", A2: "free", A3: "free", B1: "free", B2: "free", B3: "free" } }),
  commands: {
    book({ seats }, seat) {
      if (seats[seat] !== "free") throw new Error("that seat is not free");
      seats[seat] = "taken";
    },
  },
  queries: { seatMap: ({ seats }) => seats },
});
