/**
 * Tunes garbage collection for a process that runs nothing but nodes. No setting here limits how much a node may hold.
 *
 * Most of a node's allocations live until the next snapshot compacts the log, so only the old-generation collector
 * frees them. On a host with much memory, V8 lets the heap of each thread grow to four times its live size between two
 * collections.
 */
import { availableParallelism } from "node:os";
import { setFlagsFromString } from "node:v8";

/**
 * How far a heap may grow beyond its live size before the next collection. A lower value spends more CPU on garbage
 * collection. A higher one lets each node use more memory.
 */
const HEAP_GROWTH_PERCENT = 80;
/** This value leaves the choice to V8. */
const HEAP_GROWTH_DEFAULT = 0;

let isTuned = false;
let threadsStarting = 0;

function setHeapGrowth(): void {
  if (isTuned)
    setFlagsFromString(`--heap-growing-percent=${threadsStarting === 0 ? HEAP_GROWTH_PERCENT : HEAP_GROWTH_DEFAULT}`);
}

/**
 * Call this before spawning a thread. Call the returned function, once or more, when the thread has started or ended.
 *
 * V8 accepts cached code only under the flags that it was compiled with. Node ships its own modules as cached code, so
 * a thread that starts under other flags compiles all of them again. The flag is therefore reset while a thread starts.
 */
export function threadStarts(): () => void {
  let isStarting = true;
  threadsStarting += 1;
  setHeapGrowth();
  return () => {
    if (isStarting) threadsStarting -= 1;
    isStarting = false;
    setHeapGrowth();
  };
}

/**
 * Sets V8 flags for all threads of the process. Only a program should call this, and a library must not. Call it
 * after the workers have started, or announce their starts with `threadStarts`.
 *
 * A cluster has one thread per node, plus the broker's thread and the main thread. If there are more threads than
 * cores, V8's parallel scavenger takes more time from the nodes than it saves.
 */
export function tuneGarbageCollection(nodes: number): void {
  isTuned = true;
  setHeapGrowth();
  if (nodes + 2 > availableParallelism()) setFlagsFromString("--no-parallel-scavenge");
}
