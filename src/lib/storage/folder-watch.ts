/**
 * Notices that a locked folder, or a file in it, is no longer where a restart would look for it.
 *
 * A descriptor keeps working after its file was deleted, moved or detached from the tree, so no write fails. The
 * paths are therefore compared with the device and inode numbers of what was opened: on a timer, and before each
 * change of a name in the folder. `fs.watch` would not do, because it reports neither an unmount nor a change of a
 * symbolic link further up the path.
 *
 * A file that is overwritten in place and keeps its size is not noticed while the node runs.
 */
import { basename } from "node:path";
import type { GraftError } from "../errors.ts";
import { clearTimeout, setTimeout } from "../platform/timers.ts";
import type { FileStatus, Io } from "./io-calls.ts";
import { folderLost } from "./storage-errors.ts";

const CHECK_EVERY_MS = 250;
/** While nothing is written, no data is at risk, and this many checks in a row are left out. */
const IDLE_SKIPS = 3;

/**
 * Errors that say that a path leads nowhere. Others, such as EACCES or EIO, do not show that the data is gone. So a
 * stale mount (ESTALE) is noticed only when the next write fails.
 */
const GONE = new Set(["ENOENT", "ENOTDIR", "ELOOP", "ENOTCONN", "ENODEV"]);

/**
 * What a path is expected to lead to. The storage never shortens a file, so a smaller size means
 * that another program did.
 */
export interface ExpectedFile {
  /**
   * Only the folder has it. A file is examined through its descriptor, and on Windows `fstat` and `stat`
   * may differ in this number.
   */
  readonly dev?: bigint;
  readonly ino: bigint;
  sizeMin: number;
}

export class FolderWatch {
  readonly #io: Io;
  readonly #folder: string;
  /** Holds the folder itself and the files that were opened in it. The keys are absolute paths. */
  readonly #expected = new Map<string, ExpectedFile>();
  #isNeeded: (name: string) => boolean = () => false;
  #onLost: ((error: GraftError) => void) | null = null;
  #lost: GraftError | null = null;
  #timer: NodeJS.Timeout | undefined;
  #skipsLeft = 0;

  /** `folder` is an absolute path. */
  constructor(io: Io, folder: string, { dev, ino }: FileStatus) {
    this.#io = io;
    this.#folder = folder;
    this.#expected.set(folder, { dev, ino, sizeMin: 0 });
  }

  /** Starts the periodic check. See `FileLock.watch`. */
  start(isNeeded: (name: string) => boolean, onLost: (error: GraftError) => void): void {
    this.#isNeeded = isNeeded;
    this.#onLost = onLost;
    this.#checkLater();
  }

  stop(): void {
    this.#onLost = null;
    clearTimeout(this.#timer);
  }

  /** Called for each write in the folder, so that the next periodic check is not left out. */
  written(): void {
    this.#skipsLeft = 0;
  }

  expect(path: string, expected: ExpectedFile | undefined): void {
    if (expected !== undefined) this.#expected.set(path, expected);
  }

  /** Call this before renaming or removing `path`, so that a check in progress does not take the change for a loss. */
  forget(path: string): ExpectedFile | undefined {
    const expected = this.#expected.get(path);
    this.#expected.delete(path);
    return expected;
  }

  /** Returns the error if the folder is lost, and null otherwise. A folder that was lost once stays lost. */
  async check(): Promise<GraftError | null> {
    if (this.#lost !== null) return this.lose(this.#folder);
    const watched = [...this.#expected]
      .filter(([path]) => path === this.#folder || this.#isNeeded(basename(path)))
      .map(([path, expected]) => ({ path, expected, sizeMin: expected.sizeMin }));
    const paths = watched.map(({ path }) => path);
    const found = await this.#io("statAll", paths);
    const missing = watched.find(
      ({ path, expected, sizeMin }, i) =>
        this.#expected.get(path) === expected && differs(found[i], { ...expected, sizeMin }),
    );
    return missing === undefined ? this.#lost : this.lose(missing.path);
  }

  /** Records that `file` is gone, and calls the listener once. */
  lose(file: string): GraftError {
    this.#lost ??= folderLost(this.#folder, file);
    const onLost = this.#onLost;
    this.stop();
    onLost?.(this.#lost);
    return this.#lost;
  }

  #checkLater(): void {
    if (this.#onLost === null) return;
    const again = (): void => this.#checkLater();
    this.#timer = setTimeout(() => this.#checkIfDue().then(again, again), CHECK_EVERY_MS).unref();
  }

  async #checkIfDue(): Promise<void> {
    const isDue = this.#skipsLeft === 0;
    this.#skipsLeft = isDue ? IDLE_SKIPS : this.#skipsLeft - 1;
    if (isDue) await this.check();
  }
}

function differs(found: FileStatus | string | undefined, { dev, ino, sizeMin }: ExpectedFile): boolean {
  if (typeof found !== "object") return GONE.has(found ?? "");
  return (dev !== undefined && found.dev !== dev) || found.ino !== ino || found.size < sizeMin;
}
