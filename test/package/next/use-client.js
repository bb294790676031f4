// The code that both client routes share. `npm run check:next` builds the folders beside this file as the routes of a
// Next.js application.
export async function useClient(connect) {
  const graft = await connect({ cluster: "graft", servers: process.env.NATS_URL, callTimeoutMs: 60_000 });
  try {
    await graft.locks.request("route", ({ kv }) => kv.put("answer", "it works"));
    return new Response((await graft.kv.get("answer")).string());
  } finally {
    await graft.close();
  }
}
