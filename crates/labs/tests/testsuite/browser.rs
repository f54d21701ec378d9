//! Worlds produce the same trace natively and in WebAssembly: the output of random commands over many seeds must hash
//! to the same constant in both. `cargo test` runs this natively, `cargo xtask test wasm` in Chromium.

use labs::cluster::ClusterWorld;
use labs::etcd::EtcdWorld;
use labs::ids::IdWorld;
use labs::load::LoadWorld;
use labs::overload::OverloadWorld;
use labs::search::SearchWorld;
use labs::shuffle::ShuffleWorld;
use labs::worlds::{NAMES, Task, visit};
use lesson::World;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

const SHUFFLE: &[&str] = &[
    "new 5",
    "new 9",
    "shuffle two_random_n_swaps k=3",
    "shuffle fisher_yates",
    "shuffle sattolo",
    "shuffle sort_coin_comparator_v8_timsort",
    "generator xoshiro128++",
    "generator chacha8 seed=9",
    "generator go1.19",
    "draw",
    "step",
    "trial",
    "swap 0 3",
    "swap 3 17",
    "run 100",
    "exact first",
    "exact failover 1",
    "chi2",
    "servers dead=1 retries=1",
    "clients 3 seeds=own",
    "nonsense",
];

const ETCD: &[&str] = &[
    "put a 1",
    "put b 2",
    "put a 3 --prev-kv",
    "get a",
    "get a -w json",
    "get a b --order=DESCEND",
    "get --prefix \"\" -w fields",
    "get a --rev=2",
    "del a",
    "del --prefix \"\"",
    "compaction 3",
    "lease grant 10",
    "endpoint status -w table",
    "sleep 2s",
    "crash",
    "nonsense",
];

const IDS: &[&str] = &[
    "layout 10 12",
    "layout 3 1 epoch=2021-01-01",
    "policy bwmarrin",
    "policy sonyflake",
    "policy borrow",
    "source row",
    "source lease ttl=20 check=no",
    "source lease",
    "start a",
    "start b config=2",
    "clone a c",
    "restart a",
    "crash b",
    "skew a -3",
    "skew c 2",
    "tick 2",
    "next a 5",
    "next b",
    "next c 2",
    "storm 20",
    "need years=100 nodes=9",
    "compare",
    "decode 1541815603606036481",
    "text 1541815603606036481",
    "sum",
    "show",
    "nonsense",
];

const SEARCH: &[&str] = &[
    "load zh",
    "load reviews",
    "doc 1 今天天气很好",
    "doc 2 the weather is fine, 天气",
    "doc 1 明天",
    "DELETE docs/_doc/1",
    "refresh",
    "merge",
    "sleep 1s",
    "analyze 今天天气很好",
    "find pairs 天气很好",
    "find phrase 天气",
    "postings 天气",
    "list a 1 5 9 400",
    "list b 0..500 by 5",
    "intersect all a b",
    "walk all a b",
    "step 7",
    "select * from reviews where star_num > 2 and (city = '北京' or banned = 1) order by star_num limit 3",
    "select avg(star_num) from reviews group by city",
    "GET zh/_explain/9 {\"query\": {\"match\": {\"text\": \"天气很好\"}}}",
    "GET reviews/_search {\"query\": {\"match\": {\"text\": \"很好\"}}}",
    "table put 1 天气",
    "table put late=2s 2 今天天气很好",
    "table put - 没有主键",
    "table delete 1",
    "feed by time overlap 1s",
    "feed by log",
    "poll",
    "feed",
    "nonsense",
];

const CLUSTER: &[&str] = &[
    "put a 1",
    "@m2 put b 2 &",
    "next committed",
    "@m3 get --prefix a --consistency=s",
    "kill m1",
    "restart m1",
    "cut m3",
    "heal",
    "slow m2 50ms",
    "wait 3s",
    "power off",
    "power on",
    "snapshot save a.db",
    "snapshot status a.db",
    "status",
    "log m2",
    "start 5 --snapshot-count 4",
    "nonsense",
];

const LOAD: &[&str] = &[
    "run 3s",
    "run 700ms",
    "a any",
    "a turns",
    "b two",
    "b three",
    "b fewest",
    "load 99%",
    "load 110%",
    "start 5 20ms",
    "sizes 5 1 1 2",
    "a weights",
    "b hash",
    "a ring",
    "b stay",
    "a shuffled",
    "room 20",
    "restart 200ms",
    "next 7",
    "without 3",
    "stop 3 400ms",
    "status",
    "nonsense",
];

const OVERLOAD: &[&str] = &[
    "run 3s",
    "run 700ms",
    "retry 3",
    "a retry 3 wait=100ms jitter=full budget=20%",
    "b retry 5 wait=50ms growth=steady jitter=equal",
    "limit 500 bucket burst=20",
    "b limit 600 queue",
    "a limit off",
    "breaker 5 1s",
    "b deadline on",
    "reserve 20",
    "brief 10",
    "load 130%",
    "layers 2",
    "burst 200",
    "stop 1-4 1s",
    "refuse all 300ms",
    "lose 2 1s",
    "start important=20% room=30",
    "start slow=5%",
    "pool 2",
    "a eject 5 1s",
    "slo answered=90% p99=300ms",
    "status",
    "nonsense",
];

/// FNV-1a, 64 bits.
fn add(digest: u64, text: &str) -> u64 {
    text.bytes().chain([b'\n']).fold(digest, |digest, byte| {
        (digest ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

/// Hashes a world's output for `length` random lines, over 1,000 seeds.
fn digest<W: World>(lines: &[&str], length: usize) -> u64 {
    digest_of::<W>(1_000, lines, length)
}

/// Like `digest` with a given number of seeds, for worlds whose commands are expensive.
fn digest_of<W: World>(seeds: u64, lines: &[&str], length: usize) -> u64 {
    let mut digest = 0xcbf2_9ce4_8422_2325;
    for seed in 0..seeds {
        let mut world = W::new(seed);
        let mut rng = seed;
        for _ in 0..length {
            rng = rng
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            let line = lines[(rng >> 33) as usize % lines.len()];
            digest = match line.parse::<W::Command>() {
                Err(error) => add(digest, &error.to_string()),
                Ok(command) => match world.apply(&command) {
                    Err(refusal) => add(add(digest, refusal.message.en()), refusal.why.en()),
                    Ok(events) => events
                        .iter()
                        .fold(digest, |digest, event| add(digest, &event.to_string())),
                },
            };
        }
    }
    digest
}

/// Describes a world's digest if it is not the declared one.
struct WrongDigest;

impl Task for WrongDigest {
    type Output = Option<String>;

    fn run<W: World>(self) -> Option<String> {
        let declaration = labs::samples::declaration::<W>();
        let digest = declaration.computed_digest::<W>();
        (digest != declaration.digest).then(|| format!("{}: {digest:#018x}", W::NAME))
    }
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn sample_runs_are_the_same_natively_and_in_webassembly() {
    let wrong = NAMES.map(|world| visit(world, WrongDigest).expect("it is listed"));
    let wrong = Vec::from_iter(wrong.into_iter().flatten());
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn the_shuffle_world_says_the_same_natively_and_in_webassembly() {
    let digest = digest::<ShuffleWorld>(SHUFFLE, 12);
    assert_eq!(digest, 0x3640_ac75_d0cf_9a74, "{digest:#018x}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn etcd_says_the_same_natively_and_in_webassembly() {
    let digest = digest::<EtcdWorld>(ETCD, 12);
    assert_eq!(digest, 0xec8b_d1a2_b621_79b8, "{digest:#018x}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn the_id_world_says_the_same_natively_and_in_webassembly() {
    let digest = digest::<IdWorld>(IDS, 24);
    assert_eq!(digest, 0xea62_9b2d_1123_4b29, "{digest:#018x}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn the_search_world_says_the_same_natively_and_in_webassembly() {
    let digest = digest::<SearchWorld>(SEARCH, 24);
    assert_eq!(digest, 0x80f0_43fe_7143_769e, "{digest:#018x}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn a_cluster_of_etcd_says_the_same_natively_and_in_webassembly() {
    let digest = digest_of::<ClusterWorld>(60, CLUSTER, 20);
    assert_eq!(digest, 0x37d3_d0e8_2d64_18b5, "{digest:#018x}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn services_under_load_say_the_same_natively_and_in_webassembly() {
    let digest = digest_of::<LoadWorld>(100, LOAD, 12);
    assert_eq!(digest, 0xce5d_7f41_872f_6314, "{digest:#018x}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn overloaded_services_say_the_same_natively_and_in_webassembly() {
    let digest = digest_of::<OverloadWorld>(100, OVERLOAD, 20);
    assert_eq!(digest, 0xeac2_a616_117e_d5f8, "{digest:#018x}");
}
