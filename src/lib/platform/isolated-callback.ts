/**
 * A callback of the application's, called apart from what calls it. Law: what it throws is the application's own: it ends as an
 * uncaught exception, and disturbs neither the node that had something to tell nor whoever is told next.
 */
export function callIsolated(call: () => void): void {
  try {
    call();
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
