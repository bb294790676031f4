// A route that is a client, and imports the entry graft-ts.
import { connect } from "graft-ts";
import { useClient } from "../use-client.js";

export const GET = () => useClient(connect);
