/**
 * Turns the client's calls into OpenTelemetry spans, and its `stats()` into Prometheus metrics. Start
 * `npx graft cluster --port 4222`, install prom-client and the three packages of OpenTelemetry, then:
 *
 *     node examples/telemetry.js
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { tracingChannel } from "node:diagnostics_channel";
import { context, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from "@opentelemetry/sdk-trace-base";
import { connect } from "graft-ts/client";
import { Counter, Gauge, register } from "prom-client";

const storage = new AsyncLocalStorage();

/** A tracing channel needs the storage of the active context, and OpenTelemetry's manager keeps its own private. */
class ContextManager extends AsyncLocalStorageContextManager {
  active() {
    return storage.getStore() ?? ROOT_CONTEXT;
  }
  with(active, work, self, ...args) {
    return storage.run(active, () => work.apply(self, args));
  }
}

/**
 * Starts a span for each call. It is the active span during the call, so the spans of a lock's
 * callback become its children.
 */
function traceCalls() {
  const tracer = trace.getTracer("graft-ts");
  const channel = tracingChannel("graft-ts:call");
  const spans = new WeakMap();
  channel.start.bindStore(storage, (call) => {
    const attributes = { "graft.cluster": call.cluster, "graft.target": call.target };
    spans.set(call, tracer.startSpan(call.operation, { kind: SpanKind.CLIENT, attributes }));
    return trace.setSpan(context.active(), spans.get(call));
  });
  channel.error.subscribe((call) => {
    const type = typeof call.error?.code === "string" ? call.error.code : call.error?.name;
    spans.get(call)?.setStatus({ code: SpanStatusCode.ERROR }).setAttribute("error.type", type);
  });
  channel.asyncEnd.subscribe((call) => spans.get(call)?.end());
}

/** Registers metrics that read the client's counters at each scrape. */
function exportStats(graft) {
  const metric = (Type, name, help, read) =>
    new Type({
      name: `graft_client_${name}`,
      help,
      labelNames: ["code"],
      collect() {
        const value = read(graft.stats());
        this.reset();
        if (typeof value === "number") this.inc(value);
        else for (const [code, count] of Object.entries(value)) this.inc({ code }, count);
      },
    });
  metric(Counter, "calls_total", "Calls, including those of the library itself.", (stats) => stats.calls);
  metric(Counter, "retries_total", "Requests that were sent again.", (stats) => stats.retries);
  metric(Counter, "failures_total", "Calls that failed.", (stats) => stats.failures);
  metric(Counter, "claims_lost_total", "Claims that were lost.", (stats) => stats.claimsLost);
  metric(Gauge, "claims", "Claims that are held.", (stats) => stats.claims);
  metric(
    Gauge,
    "watches",
    "Open watches and mirrors, including those of the library itself.",
    (stats) => stats.watches,
  );
  metric(Gauge, "queued_bytes", "Memory of the requests that wait for an answer.", (stats) => stats.queuedBytes);
  metric(Gauge, "ready", "1 if the client's state is ready.", () => Number(graft.state === "ready"));
}

// A real service exports its spans to a collector, and serves `register.metrics()` on /metrics.
const exporter = new InMemorySpanExporter();
const provider = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
trace.setGlobalTracerProvider(provider);
context.setGlobalContextManager(new ContextManager());
traceCalls();

const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());
exportStats(graft);
await trace.getTracer("shop").startActiveSpan("checkout", async (span) => {
  await graft.locks.request("cart/7", ({ kv }) => kv.put("cart/7/state", "paid"));
  await graft.kv.put("", "an empty key is refused").catch(() => {});
  span.end();
});

await provider.forceFlush();
const finished = exporter.getFinishedSpans();
for (const { name, parentSpanContext, attributes } of finished) {
  const parent = finished.find((span) => span.spanContext().spanId === parentSpanContext?.spanId);
  console.log(`span ${name} in ${parent?.name ?? "a new trace"}: ${attributes["error.type"] ?? "ok"}`);
}
console.log(await register.metrics());
await graft.close();
