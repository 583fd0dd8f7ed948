fn field<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(&format!("\"{key}\":"))?;
    rest.split([',', '}']).next()
}

fn reply_to(line: &str) -> Option<String> {
    let kind = field(line, "type")?.trim_matches('"');
    let echo = field(line, "echo").map_or(String::new(), |text| format!(r#","echo":{text}"#));
    let (src, dest, id) = (field(line, "dest")?, field(line, "src")?, field(line, "msg_id")?);
    Some(format!(r#"{{"src":{src},"dest":{dest},"body":{{"type":"{kind}_ok","in_reply_to":{id}{echo}}}}}"#))
}

fn main() {
    for line in std::io::stdin().lines() {
        println!("{}", reply_to(&line.unwrap()).unwrap());
    }
}
