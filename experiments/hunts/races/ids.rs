// A node for unique-ids with a thread for each request, which releases its lock between a read and a write. The second
// argument "fixed" keeps the lock.
use std::sync::Mutex;
use std::{env, io, thread};

static COUNTER: Mutex<u64> = Mutex::new(0);

fn next_id(fixed: bool) -> u64 {
    let mut counter = COUNTER.lock().unwrap();
    let id = *counter;
    if !fixed {
        drop(counter);
        counter = COUNTER.lock().unwrap();
    }
    *counter = id + 1;
    id
}

fn field<'a>(line: &'a str, key: &str) -> &'a str {
    let (_, rest) = line.split_once(&format!("\"{key}\"")).unwrap();
    let value = rest.trim_start_matches(|c| "\": ".contains(c));
    value.split(|c| "\",}".contains(c)).next().unwrap()
}

fn handle(line: &str, fixed: bool) {
    let (kind, node) = (field(line, "type"), field(line, "dest"));
    let id = if kind == "generate" { next_id(fixed) } else { 0 };
    println!(
        r#"{{"src":"{node}","dest":"{}","body":{{"type":"{kind}_ok","in_reply_to":{},"id":"{node}-{id}"}}}}"#,
        field(line, "src"),
        field(line, "msg_id")
    );
}

fn main() {
    let fixed = env::args().nth(2).as_deref() == Some("fixed");
    for line in io::stdin().lines() {
        let line = line.unwrap();
        thread::spawn(move || handle(&line, fixed));
    }
}
