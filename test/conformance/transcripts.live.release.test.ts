/** nats-server answers the transcripts as the embedded broker does in `test/lab/broker/transcripts.live.test.ts`. */
import { SERVER_KINDS } from "./servers.ts";
import { describeTranscripts } from "./transcript-suite.ts";

for (const kind of SERVER_KINDS) if (!kind.embedded) describeTranscripts(kind);
