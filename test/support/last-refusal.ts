/**
 * If a busy host leaves a call's first attempt unanswered, the call fails with UNCERTAIN, whose cause is the refusal.
 */
export const withLastRefusal = <T>(call: Promise<T>): Promise<T> =>
  call.catch((error) => Promise.reject(error.code === "UNCERTAIN" ? (error.cause ?? error) : error));
