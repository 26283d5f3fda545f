// Three threads compete for five seats, and log their steps to rust.jsonl. The standard library has no JSON, so the
// program formats its lines. The escapes of `{:?}` are not JSON's, and `writeln!` makes a system call for each piece.
use std::{fs::File, io::Write, sync::Mutex, thread};

struct Office { free: u32, sold: u32, trace: File }

fn quote(text: &str) -> String {
    let escape = |c: char| match c {
        '"' | '\\' | '\0'..='\x1f' => format!("\\u{:04x}", c as u32),
        _ => c.to_string(),
    };
    format!("\"{}\"", text.chars().map(escape).collect::<String>())
}

impl Office {
    fn emit(&self, action: &str, buyer: &str, n: u32, variable: &str, value: u32) {
        let args = format!(r#"{{"b": {}, "n": {n}}}"#, quote(buyer));
        let line = format!(r#"{{"action": "{action}", "args": {args}, "updates": {{"{variable}": {value}}}}}"#);
        (&self.trace).write_all((line + "\n").as_bytes()).unwrap();
    }

    fn reserve(&mut self, buyer: &str, n: u32) -> bool {
        if n > self.free {
            return false;
        }
        self.free -= n;
        self.emit("Reserve", buyer, n, "free", self.free);
        true
    }

    fn pay(&mut self, buyer: &str, n: u32) {
        self.sold += n;
        self.emit("Pay", buyer, n, "sold", self.sold);
    }
}

fn main() {
    let office = &Mutex::new(Office { free: 5, sold: 0, trace: File::create("rust.jsonl").unwrap() });
    thread::scope(|scope| {
        for buyer in ["ann", "bob", "cleo"] {
            scope.spawn(move || {
                if office.lock().unwrap().reserve(buyer, 2) {
                    office.lock().unwrap().pay(buyer, 2);
                }
            });
        }
    });
}
