//! Code that picked up lookalike characters on its way through a web page, a word processor or an input method.

use labs::play::Play;
use labs::worlds;

fn printed(world: &str, text: &str) -> String {
    let mut out = Vec::new();
    let play = Play {
        text,
        seed: 1,
        out: &mut out,
    };
    worlds::visit(world, play).unwrap().unwrap();
    String::from_utf8(out).unwrap()
}

#[test]
fn a_full_width_semicolon_does_not_hide_the_next_nginx_directive() {
    let text = "upstream a {\n  keepalive 8；\n  least_conn;\n  server x;\n  server y;\n}\n";
    let output = printed("load", text);
    assert!(output.contains("`；` is full-width"), "{output}");
}

#[test]
fn an_invisible_character_in_nginx_configuration_is_named() {
    let output = printed(
        "load",
        "upstream a {\n  server x;\u{200b}\n  server y;\n}\n",
    );
    assert!(
        output.contains("line 2 has an invisible character"),
        "{output}"
    );
}

#[test]
fn a_special_space_or_dash_in_lua_is_named() {
    for script in ["return\u{a0}1", "return 2 – 1"] {
        let output = printed("redis", &format!("EVAL \"{script}\" 0"));
        assert!(output.contains("a special space or dash"), "{output}");
    }
}
