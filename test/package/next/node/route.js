// A route that starts a node, and answers when that node leads.
import { startNode } from "graft-ts";

export async function GET() {
  const nats = { servers: process.env.NATS_URL };
  const node = await startNode({ cluster: { name: "next", size: 1 }, nats, dataDir: process.env.DATA_DIR });
  try {
    return new Response(await node.lead(async () => "it works"));
  } finally {
    await node.close();
  }
}
