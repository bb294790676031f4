/** Reads a dashboard's stream and posts to it, as the page does. */
import { onTestFinished } from "vitest";
import { Model } from "../../../src/lab/dashboard/page/model.ts";

/**
 * Reads the dashboard's stream, including traces, until the test ends. `model` holds the state that a page would have.
 */
export async function followDashboard(url: string) {
  const [base = "", secret = ""] = url.split("#");
  const headers = { authorization: `Bearer ${secret}` };
  const ending = new AbortController();
  onTestFinished(() => ending.abort());
  const { body } = await fetch(`${base}stream?trace`, { headers, signal: ending.signal });
  const model = new Model();
  async function read(): Promise<void> {
    let rest = "";
    for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
      const lines = (rest + text).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) model.apply(JSON.parse(line));
    }
  }
  let hasEnded = false;
  const onEnd = (): void => {
    hasEnded = true;
  };
  read().then(onEnd, onEnd);
  return {
    model,
    nodes: () => model.history.nodesAt(model.latestMs),
    hasEnded: () => hasEnded,
    post: (path: string, text: string) => fetch(base + path, { method: "POST", headers, body: text }),
    close: () => ending.abort(),
  };
}
