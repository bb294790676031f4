// Runs the live queries of `live-queries.mjs` in a process of their own. It answers each message with the number of
// their results so far.
import { connect } from "../../dist/index.js";
import { startWatchers } from "./watchers.mjs";

const [servers, load] = process.argv.slice(2);
const watchers = await startWatchers(() => connect({ cluster: "graft", servers }), JSON.parse(load));
process.on("message", () => process.send(watchers.results()));
process.send("ready");
