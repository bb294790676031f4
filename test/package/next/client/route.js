// A route that is a client, and imports the entry graft-ts/client.
import { connect } from "graft-ts/client";
import { useClient } from "../use-client.js";

export const GET = () => useClient(connect);
