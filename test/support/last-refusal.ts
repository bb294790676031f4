/**
 * Rejects with the last refusal instead of UNCERTAIN. A call fails with UNCERTAIN if a busy host left its first attempt
 * unanswered, and the refusal is then the error's cause.
 */
export const withLastRefusal = <T>(call: Promise<T>): Promise<T> =>
  call.catch((error) => Promise.reject(error.code === "UNCERTAIN" ? (error.cause ?? error) : error));
