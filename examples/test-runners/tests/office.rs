use std::{env, fs::File, io::Write, path::Path, process::Command};

struct Office {
    free: i32,
    trace: File,
}

impl Office {
    fn reserve(&mut self, n: i32) {
        if n <= self.free || env::var_os("OVERSELL").is_some() {
            self.free -= n;
            // Strings need escapes: use serde_json for an event that has them.
            let event = format!(
                r#"{{"action": "Reserve", "args": {{"n": {n}}}, "updates": {{"free": {}}}}}"#,
                self.free
            );
            self.trace.write_all((event + "\n").as_bytes()).unwrap();
        }
    }
}

/// The options go to `kelpie check`, such as `["--accept-doubt", "CODE"]`.
#[track_caller]
fn assert_conforms(trace: &Path, spec: &str, options: &[&str]) {
    let result = Command::new("kelpie")
        .arg("check")
        .arg(trace)
        .args(["--spec", spec])
        .args(options)
        .output()
        .expect("kelpie must be on the PATH");
    assert!(
        result.status.success(),
        "kelpie check: {}\n{}",
        result.status,
        String::from_utf8_lossy(&[result.stdout, result.stderr].concat())
    );
}

#[test]
fn office_conforms() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("office_conforms.jsonl");
    let trace = File::create(&path).unwrap();
    let mut office = Office { free: 5, trace };
    for n in [2, 2, 2, 1] {
        office.reserve(n);
    }
    assert_conforms(&path, "specs/Seats.tla", &["--strict"]);
}
