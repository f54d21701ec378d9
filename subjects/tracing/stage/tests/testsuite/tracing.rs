//! What stays English on a Chinese page of the world `tracing`.

test_kit::stage_tests!(tracing_stage::TracingStage, WORDS);

/// Two terms that Chinese engineers leave in English, and the names of the services in the examples and samples.
const WORDS: &[&str] = &[
    "span",
    "traceparent",
    "ads",
    "api",
    "auth",
    "count",
    "courier",
    "email",
    "fraud",
    "gateway",
    "keys",
    "legacy",
    "maps",
    "orders",
    "payments",
    "photos",
    "pricing",
    "proxy",
    "report",
    "reviews",
    "rights",
    "rooms",
    "routes",
    "search",
    "shard",
    "stock",
    "users",
];
