/**
 * Makes a call that fails with UNCERTAIN reject with that error's cause instead. On a busy host a call's first attempt
 * may time out, and the error that refused its retry is then wrapped in UNCERTAIN.
 */
export const withLastRefusal = <T>(call: Promise<T>): Promise<T> =>
  call.catch((error) => Promise.reject(error.code === "UNCERTAIN" ? (error.cause ?? error) : error));
