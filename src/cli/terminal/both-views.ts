/** Combines two views of one run. Both receive every call, but only the first may own the terminal. */
import type { ConsoleView } from "../../lab/console/view.ts";

export const bothViews = (first: ConsoleView, second: ConsoleView): ConsoleView => ({
  get promptArea() {
    return first.promptArea;
  },
  threadOutput: first.threadOutput,
  event(event, atMs, isAlreadyShown) {
    first.event(event, atMs, isAlreadyShown);
    second.event(event, atMs);
  },
  chaos(note, atMs) {
    first.chaos(note, atMs);
    second.chaos(note, atMs);
  },
  watch(cluster) {
    first.watch(cluster);
    second.watch(cluster);
  },
  log(line) {
    first.log(line);
    second.log(line);
  },
  page(url, atMs) {
    first.page(url, atMs);
    second.page(url, atMs);
  },
  stopping(atMs) {
    first.stopping(atMs);
    second.stopping(atMs);
  },
  summary(tally, atMs, killed) {
    first.summary(tally, atMs, killed);
    second.summary(tally, atMs, killed);
  },
  failure(error, atMs) {
    first.failure(error, atMs);
    second.failure(error, atMs);
  },
  close() {
    first.close();
    second.close();
  },
});
