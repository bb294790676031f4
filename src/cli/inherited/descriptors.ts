/**
 * Finds the file descriptors that this process has inherited besides its standard streams.
 *
 * Node marks the low inherited descriptors close-on-exec as it starts, so their flags do not tell them from
 * Node's own. Until a file or a stream is opened, however, Node's own are all anonymous inodes, or pipes of
 * which it holds both ends.
 */
import { existsSync, lstatSync, readdirSync, readlinkSync } from "node:fs";

const FOLDER = "/proc/self/fd";

/** The permission bits of a link in the folder show whether the descriptor reads or writes. */
const accessOf = (fd: number): number => lstatSync(`${FOLDER}/${fd}`).mode;

/**
 * The launcher of each command loads this file before anything uses `process.stdout` or `process.stderr`. The list is
 * empty without Linux's /proc.
 */
export const INHERITED_DESCRIPTORS: readonly number[] = inheritedDescriptors();

function inheritedDescriptors(): number[] {
  const open = openDescriptors();
  const isAnonymous = (target: string): boolean => target.startsWith("anon_inode:");
  // The kernel hands out the lowest free number, and Node begins with an epoll descriptor. All below it are inherited,
  // such as the two ends of the pipe of `make -j`.
  const firstOwn = Math.min(...open.filter(({ target }) => isAnonymous(target)).map(({ fd }) => fd));
  const isWholePipe = (pipe: string): boolean =>
    pipe.startsWith("pipe:") &&
    new Set(open.filter(({ target }) => target === pipe).map(({ fd }) => accessOf(fd))).size > 1;
  return open
    .filter(({ fd, target }) => fd > 2 && (fd < firstOwn || !(isAnonymous(target) || isWholePipe(target))))
    .map(({ fd }) => fd);
}

function openDescriptors(): { readonly fd: number; readonly target: string }[] {
  if (!existsSync(FOLDER)) return [];
  return readdirSync(FOLDER).flatMap((name) => {
    try {
      return [{ fd: Number(name), target: readlinkSync(`${FOLDER}/${name}`) }];
    } catch {
      // The listing includes the descriptor that was used to read it.
      return [];
    }
  });
}

/** Returns the `stdio` option that gives a child the standard streams and `descriptors` under the same numbers. */
export function stdioWith(descriptors: readonly number[]): (number | "ignore")[] {
  const passed = new Set([0, 1, 2, ...descriptors]);
  return Array.from({ length: Math.max(...passed) + 1 }, (_, fd) => (passed.has(fd) ? fd : "ignore"));
}
