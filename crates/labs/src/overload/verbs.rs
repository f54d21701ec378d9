//! The verbs of the world, and what `help` says of them.

use lesson::Verb;

use crate::help;

const RETRY: Verb = Verb::new(
    "retry",
    "retry <n> [wait=<time>] [growth=double|steady] [jitter=none|equal|full] [budget=<percent>]",
    "How often clients try again, after which wait",
    "客户端重试几次，每次先等多久",
);
const LIMIT: Verb = Verb::new(
    "limit",
    "limit <rate> window|sliding|bucket|queue [burst=<n>], limit off",
    "How many calls a second reach the servers",
    "每秒放多少次调用到服务器",
);
const BREAKER: Verb = Verb::new(
    "breaker",
    "breaker <failures> <time>, breaker off",
    "After so many failures in a row no call is sent for that long",
    "连续失败这么多次后，这段时间内不再发出调用",
);
const DEADLINE: Verb = Verb::new(
    "deadline",
    "deadline on|off",
    "Whether servers pass over requests that nobody waits for",
    "服务器是否跳过已经没人等的请求",
);
const RESERVE: Verb = Verb::new(
    "reserve",
    "reserve <length>, reserve off",
    "A queue of that length takes only important requests",
    "队长到这么多时，只收重要请求",
);
const BRIEF: Verb = Verb::new(
    "brief",
    "brief <length>, brief off",
    "A queue of that length gives brief answers, a fifth of the work",
    "队长到这么多时降级：只做五分之一的工作",
);
const POOL: Verb = Verb::new(
    "pool",
    "pool <servers>, pool off",
    "So many servers take slow requests, the others all the rest",
    "留几台服务器专收慢请求，其余的收别的请求",
);

const EJECT: Verb = Verb::new(
    "eject",
    "eject <failures> <time>, eject off",
    "A server that fails so often in a row is left out for that long",
    "一台服务器连续失败这么多次，就这么久不用它",
);

/// The verbs that can follow a side.
pub(super) const POLICIES: &[Verb] =
    &[RETRY, LIMIT, BREAKER, DEADLINE, RESERVE, BRIEF, POOL, EJECT];

/// In the order in which a learner meets them.
pub(super) const VERBS: &[Verb] = &[
    Verb::new(
        "run",
        "run <time>",
        "Requests come for so long, the same to A and B",
        "请求来这么长时间，A 和 B 收到的完全一样",
    ),
    RETRY,
    LIMIT,
    BREAKER,
    DEADLINE,
    RESERVE,
    BRIEF,
    POOL,
    EJECT,
    Verb::new(
        "a",
        "a retry|limit|breaker|deadline|reserve|brief|pool|eject ..",
        "One of these, only at A",
        "只改 A：上面八项之一",
    ),
    Verb::new(
        "b",
        "b retry|limit|breaker|deadline|reserve|brief|pool|eject ..",
        "One of these, only at B",
        "只改 B：上面八项之一",
    ),
    Verb::new(
        "load",
        "load <percent>",
        "How many requests come, in percent of what the servers can do",
        "来多少请求，按服务器处理能力的百分比",
    ),
    Verb::new(
        "patience",
        "patience <time>|forever",
        "How long clients wait for an answer",
        "客户端等响应等多久",
    ),
    Verb::new(
        "layers",
        "layers <n>",
        "How many programs on the way try again, each by itself",
        "一路上有几层程序，每层各自重试",
    ),
    Verb::new(
        "burst",
        "burst <requests>",
        "So many more requests, all at once",
        "同时再来这么多请求",
    ),
    Verb::new(
        "stop",
        "stop <server>|<first>-<last>|all <time>",
        "Servers stand still, and then go on with what they have",
        "服务器停住，之后接着处理手上的请求",
    ),
    Verb::new(
        "refuse",
        "refuse <server>|<first>-<last>|all <time>",
        "Servers refuse every call",
        "服务器拒绝所有调用",
    ),
    Verb::new(
        "lose",
        "lose <server>|<first>-<last>|all <time>",
        "Servers take calls and never answer them",
        "服务器收下调用，却永远不响应",
    ),
    Verb::new(
        "start",
        "start [servers=<n>] [work=<time>] [room=<n>] [important=<percent>] [slow=<percent>]",
        "All begins anew, with other servers or requests",
        "从头开始，可以换服务器或请求",
    ),
    Verb::new(
        "slo",
        "slo [answered=<percent>] [p99=<time>] [calls=<n>]",
        "Whether A and B kept this objective during the last `run`",
        "上一次 `run` 期间，A 和 B 是否达到这个目标",
    ),
    Verb::new(
        "status",
        "status",
        "How many requests each server has",
        "每台服务器上有几个请求",
    ),
    help::VERB,
];
