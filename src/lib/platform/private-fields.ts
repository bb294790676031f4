/** The error for a version of Node.js whose private fields are not as this package expects them. */

/** @param task Completes the sentence "graft-ts cannot ...". */
export const privateFieldsChanged = (task: string): Error =>
  new Error(
    `graft-ts cannot ${task} on Node.js ${process.version}, because the private fields of Node's timers have changed. ` +
      "Update graft-ts, or use an earlier version of Node.js.",
  );
