/**
 * Lets `return()` and `throw()` end an async generator that is waiting. By itself a generator queues these calls behind a pending
 * `next()`, so a consumer that leaves, such as a destroyed stream, would keep it running until its next value.
 */

/** `generate` receives a signal that aborts when the consumer leaves. The generator must then finish without waiting for anything. */
export function interruptible<T>(generate: (left: AbortSignal) => AsyncGenerator<T, void>): AsyncGenerator<T, void> {
  const left = new AbortController();
  const generator = generate(left.signal);
  const [finish, fail] = [generator.return.bind(generator), generator.throw.bind(generator)];
  generator.return = (value) => {
    left.abort();
    return finish(value);
  };
  generator.throw = (error: unknown) => {
    left.abort();
    return fail(error);
  };
  return generator;
}
