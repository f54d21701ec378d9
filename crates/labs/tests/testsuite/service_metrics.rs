//! The metrics of the worlds about configuration, discovery, queues and pipelines, and Go's durations in their options.

use labs::config::ConfigWorld;
use labs::discovery::DiscoveryWorld;
use labs::nsq::NsqWorld;
use labs::operator::OperatorWorld;
use labs::pipeline::PipelineWorld;
use labs::stream::StreamWorld;
use lesson::World;
use test_kit::measures;

#[test]
fn the_config_world_measures_keys_and_what_each_instance_runs() {
    let script = "publish price=12\ncanary 3 currency=EUR\nsleep 1s\npartition 1,2\nrestart 1\nrestart 2 wipe\nput a b";
    let expected = "value a: b\nvalue nothing: none\nrevision: 5\nreleases: 2\n\
        price 1: 12\nprice 2: 5\ncurrency 3: EUR\ntimeout 4: 1000\nrevision 3: 4\nrevision 2: none\n\
        source 1: disk\nsource 2: defaults\nsource 3: canary\nsource 4: etcd\ncached 1: 3\ncached 2: none\n\
        price 5: no metric\nprize 1: no metric";
    measures::<ConfigWorld>("", script, expected);
    measures::<ConfigWorld>("sleep 1s", "sleep 2s", "requests: 40");
}

#[test]
fn a_trial_counts_only_if_it_comes_before_the_release() {
    let trial = "canary 1 price=12\nsleep 2s";
    measures::<ConfigWorld>("", trial, "tested 12 USD: none");
    measures::<ConfigWorld>("", &format!("{trial}\npromote"), "tested 12 USD: 7");
    let late = format!("publish price=12\nrollback\n{trial}\npromote");
    measures::<ConfigWorld>("", &late, "tested 12 USD: 0");
}

#[test]
fn the_discovery_world_measures_the_registry_the_lists_and_each_cause_of_failure() {
    let expected = "registered: 2\nlist c1: s1 s3\nphase s1: serving\nphase s2: crashed\nphase s6: none\n\
        version s1: 1\nlease s2: none\nvalue /services/api/s1: 10.0.0.1:8080\nvalue /services/api/s2: none\n\
        retries: 98\nfailed refused: 0\nfailed reset: 2\nfailed somehow: no metric\nlist c9: no metric";
    let script = "service retry=refused\nsleep 4s\nkill s2\nsleep 12s";
    measures::<DiscoveryWorld>("", script, expected);
    measures::<DiscoveryWorld>("", "service\nkill s2\nsleep 3s", "lease s2: 7000");
    let outage = "service unreachable=clear\nsleep 2s\noutage\nsleep 1s";
    measures::<DiscoveryWorld>("", outage, "list c2: none\nfailed no-instance: 20");
}

#[test]
fn the_operator_world_measures_the_member_list_and_each_member() {
    let expected = "members: n1 n2 n3 n4 n5\nlearners: 1\nquorum: 3\nsize: 5\nleader: n1\nrole n1: leader\n\
        role n4: follower\nrole n5: learner\nrole n9: none\npod n2: failed\npod n4: running\npod n5: pending\n\
        applied n5: 0\napplied n9: none\nrole 5: no metric";
    measures::<OperatorWorld>("", "apply size=5\nrun 7\nkill n2", expected);
}

#[test]
fn the_nsq_world_measures_topics_channels_and_messages() {
    let script = "@a SUB orders billing\nMPUB orders tea jam egg ham pie\n@a RDY 2\n@a REQ tea 5000\nPUB idle x";
    let expected = "depth orders billing: 2\nin-flight orders billing: 2\ndeferred orders billing: 1\n\
        unfinished orders billing: 5\nrequeues orders billing: 1\ntimeouts orders billing: 0\n\
        depth orders: 0\ndepth idle: 1\nchannels orders: 1\ndepth other: none\ndepth orders other: none\n\
        deliveries tea: 1\ndeliveries pie: 0\ndeliveries other: none\npending: 6\nheight orders: no metric";
    measures::<NsqWorld>("", script, expected);
    let script = "consumer c1 t c work=1s max-in-flight=3\nconsumer c2 u c fin=before\nMPUB t a b c d\nsleep 1500ms";
    let expected = "effects a: 1\neffects d: 0\nbuffered c1: 2\nbuffered c9: none\nearly-ackers: 1";
    measures::<NsqWorld>("", script, expected);
    let consumer = "consumer c1 t c concurrency=4 max-in-flight=2";
    measures::<NsqWorld>("", consumer, "parallel.max: 2");
    measures::<NsqWorld>(consumer, "tune c1 fin=before", "parallel.max: 4");
}

#[test]
fn the_stream_world_measures_consumers_and_servers() {
    let script = "stream replicas=3 max-msgs=8\ncommit ack=replicated\npub 12\nrun 50ms\n\
        consumer add b\nnext b 3\nack b 5 7\npoweroff n3";
    let expected = "floor b: 5\nawaiting b: 1\nlag b: 5\nlag c: none\nmessages: 8\nsequence.first: 5\n\
        sequence.last: 12\nstored.twice: 0\nleader: n1\nrole n1: leader\nrole n2: follower\nrole n3: down\n\
        role n4: none\nwritten n2: 12\nsynced n2: 0\nwritten n3: 0\npoweroffs: 1\nrole b: no metric";
    measures::<StreamWorld>("", script, expected);
    let script = "stream replicas=3\npoweroff servers";
    let expected = "poweroffs: 3\nleader: none\nsequence.last: none";
    measures::<StreamWorld>("", script, expected);
}

#[test]
fn the_pipeline_world_measures_each_model() {
    let agent = "pipeline save=after-sink\nsource\nsource\nsink";
    let expected = "position: 6\nwritten: 3\noffset: 3\ntasks: none";
    measures::<PipelineWorld>("", agent, expected);
    measures::<PipelineWorld>("", "pipeline\nsource\nsource", "channel: 6");
    let pool = "pool spill=yes\nread\nread\nread\nfail 1\nack 6";
    let expected = "position: 15\nwritten: 5\nin-flight: 1\nspilled: 1\noffset: none";
    measures::<PipelineWorld>("", pool, expected);
    let cluster = "cluster machines=2 tasks=8 traffic=480";
    measures::<PipelineWorld>("", cluster, "tasks: 8\ntasks.running: 6\ntraffic: 480");
}

#[test]
fn a_zero_in_a_stream_s_settings_means_jetstream_s_default() {
    let pulled = "pub 3\nrun 20ms\nconsumer add b wait=0\nnext b\nrun 10s\nrun 10s";
    let script = format!("{pulled}\nrun 9s\nnext b");
    measures::<StreamWorld>("", &script, "lag b: 1");
    let script = format!("{pulled}\nrun 10s\nnext b");
    measures::<StreamWorld>("", &script, "lag b: 2");
    let retried = "stream replicas=3 dupe-window=0\ncommit ack=quorum\nproducer retry=yes ids=yes\n\
        pub 4\nrun 6ms\ncrash leader\nrun 1s";
    measures::<StreamWorld>("", retried, "acknowledged: 4\nstored.twice: 0");
}

#[test]
fn options_take_go_s_durations() {
    fn canonical<W: World>(line: &str) -> String {
        let parsed = line.parse::<W::Command>();
        parsed.map_or_else(|error| error.to_string(), |it| it.to_string())
    }
    let script =
        "nsqd --msg-timeout=1m30s --max-msg-timeout=1h\n@a SUB t c\n@a RDY 1\nPUB t x\nsleep 1m29s";
    measures::<NsqWorld>("", script, "timeouts: 0");
    measures::<NsqWorld>("", &format!("{script}\nsleep 2"), "timeouts: 1");
    assert_eq!(
        canonical::<NsqWorld>("nsqd --msg-timeout=16m"),
        "`16m` is out of range; this simulation allows 1s to 900s"
    );
    assert!(canonical::<NsqWorld>("nsqd --msg-timeout=5min").contains("is not a duration"));
    assert_eq!(
        canonical::<StreamWorld>("stream dupe-window=5m0s"),
        "stream replicas=1 dupe-window=300s"
    );
    assert_eq!(canonical::<DiscoveryWorld>("set ttl=1m"), "set ttl=60s");
    assert_eq!(
        canonical::<ConfigWorld>("client resync=2m"),
        "client resync=120s"
    );
}
