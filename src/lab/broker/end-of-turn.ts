/**
 * Runs tasks at the end of an event-loop turn, after the available input has been read. A task runs once, however often
 * it was added in that turn. All tasks share one `setImmediate`.
 */
export interface TurnTask {
  endOfTurn(): void;
}

export class EndOfTurn {
  #tasks = new Set<TurnTask>();
  readonly #run = (): void => {
    const tasks = this.#tasks;
    this.#tasks = new Set();
    for (const task of tasks) task.endOfTurn();
  };

  add(task: TurnTask): void {
    if (this.#tasks.size === 0) setImmediate(this.#run);
    this.#tasks.add(task);
  }
}
