/** Talks to the dashboard's server. The secret is the fragment of the page's address. */
import type { PageMessage } from "../protocol.ts";

export type ConnectionState = "connecting" | "open" | "silent" | "noSecret" | "otherSecret" | "over";

const RETRY_MS = 1000;
/** Messages arrive ten times a second. A suspended or hung process sends nothing, although its stream stays open. */
const SILENT_MS = 3000;

const headers = { authorization: `Bearer ${location.hash.slice(1)}` };

/** Resolves to whether the server has accepted the request. */
export const post = (path: string, body: string): Promise<boolean> =>
  fetch(path, { method: "POST", headers, body }).then(
    ({ ok }) => ok,
    () => false,
  );

async function read(body: ReadableStream<BufferSource>, onMessage: (message: PageMessage) => void): Promise<void> {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const lines = (rest + chunk.value).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) onMessage(JSON.parse(line));
  }
}

/** Reads the stream for as long as the page is open. */
export async function follow(onMessage: (message: PageMessage) => void, onState: (state: ConnectionState) => void) {
  for (let hasRead = false; ; await new Promise((resolve) => setTimeout(resolve, RETRY_MS))) {
    const response = await fetch("stream?trace", { headers }).catch(() => null);
    if (response === null) onState("over");
    if (response?.status === 401) onState(location.hash === "" ? "noSecret" : "otherSecret");
    if (!response?.ok || response.body === null) continue;
    // The server drops a page that has fallen behind, such as a frozen tab. Its new stream begins afresh.
    if (hasRead) return location.reload();
    hasRead = true;
    let silence: ReturnType<typeof setTimeout> | undefined;
    await read(response.body, (message) => {
      clearTimeout(silence);
      silence = setTimeout(() => onState("silent"), SILENT_MS);
      onState("open");
      onMessage(message);
    }).catch(() => undefined);
    clearTimeout(silence);
    onState("over");
  }
}
