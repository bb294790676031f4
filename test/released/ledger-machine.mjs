/**
 * The typed state machine of the fixtures since release 0.15.0, and of the upgrade tests. Its commands must never
 * change. They depend on the manual's rules for handlers, so a replay under other rules gives another state.
 */
import { defineMachine } from "../../dist/index.js";

const AMOUNT = {
  "~standard": {
    version: 1,
    vendor: "fixture",
    validate: ({ account, n }) =>
      Number.isInteger(n) ? { value: { account: account.trim(), n } } : { issues: [{ message: "not a whole number" }] },
  },
};

export default defineMachine({
  initial: () => ({ accounts: {}, history: [], notes: [] }),
  schemas: { add: AMOUNT },
  commands: {
    /** Throws only after it has changed the state. */
    add(state, { account, n }) {
      state.accounts[account] ??= { balance: 0 };
      state.accounts[account].balance += n;
      state.history.push([account, n]);
      if (state.accounts[account].balance < 0) throw Object.assign(new Error("overdrawn"), { code: "OVERDRAWN" });
      return state.accounts[account].balance;
    },
    /** Stores one object in two places, which later commands see as two copies. */
    copy(state, { from, to }) {
      state.accounts[to] = state.accounts[from];
    },
    remove(state, account) {
      delete state.accounts[account];
      state.history = state.history.filter(([name]) => name !== account);
    },
    /** Records the order of the keys, and values that JSON changes. */
    note(state) {
      const accounts = Object.keys(state.accounts);
      state.notes.unshift({ accounts, hasPrototype: state.accounts instanceof Object, zero: -0, absent: undefined });
      return accounts;
    },
    /** Leaves a state that is not JSON. */
    stamp(state) {
      state.notes.push(new Date(0));
    },
  },
  queries: { all: (state) => state },
});
