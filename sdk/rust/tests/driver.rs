//! Plays the simulator against a copy of this program. The standard test harness is not used,
//! because the driver needs a process without threads.

use std::collections::HashSet;
use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};

use labrys::tokio::{Context, Message, Service};
use labrys::{Input, Reply};

struct Probe(Arc<Context>);

impl Service for Probe {
    const FEATURES: &str = "";

    async fn start(context: Arc<Context>) -> Probe {
        Probe(context)
    }

    async fn call(&self, _: u64, _: &[u8]) -> Option<Message> {
        None
    }

    async fn request(&self, request: Input) -> Reply {
        let Input::Request { command, .. } = request else { unreachable!() };
        let start = Instant::now();
        match command.as_str() {
            "sleep" => tokio::time::sleep(Duration::from_millis(20)).await,
            "draw" => self.0.print(&draw().await),
            "panic" => drop(tokio::spawn(async { panic!("detached") })),
            "thread" => drop(tokio::task::spawn_blocking(|| ())),
            "socket" => drop(std::net::TcpListener::bind("127.0.0.1:0")),
            "file" => drop(std::fs::read("log")),
            "remove" => drop(std::fs::remove_file("log")),
            "abort" => labrys::abort("on purpose"),
            "nap" => std::thread::sleep(Duration::from_secs(5)),
            "block" => std::thread::park_timeout(Duration::from_secs(5)),
            _ => unreachable!(),
        }
        Reply::Ok(format!("{:?}", start.elapsed()))
    }
}

async fn draw() -> String {
    let mut branches = Vec::new();
    for _ in 0..32 {
        branches.push(tokio::select! { a = async { 0 } => a, b = async { 1 } => b });
    }
    format!("{branches:?} {:?} {}", (0..32).collect::<HashSet<_>>(), rand::random::<u64>())
}

/// Returns the outputs for each input.
fn exchange(inputs: &[&str]) -> Vec<String> {
    let mut child = Command::new(std::env::current_exe().unwrap())
        .envs([("LABRYS_INPUT", "/dev/stdin"), ("LABRYS_OUTPUT", "/dev/stdout")])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut pipe = child.stdin.take().unwrap();
    let stdout = BufReader::new(child.stdout.take().unwrap());
    let mut lines = stdout.lines().map(Result::unwrap).skip(1);
    let mut outputs = Vec::new();
    for input in inputs {
        writeln!(pipe, "{input}").unwrap();
        let step = lines.by_ref().take_while(|line| line != "done");
        outputs.push(step.collect::<Vec<_>>().join("\n"));
    }
    drop(pipe);
    child.wait().unwrap();
    outputs
}

fn sleeps_in_virtual_time() {
    let outputs = exchange(&["1 5 start 1 1", "1 5 request 7 sleep", "1 20000005 timer 0"]);
    let delay: u64 = outputs[1].strip_prefix("cause 1\ntimer 0 ").unwrap().parse().unwrap();
    assert!((20_000_000..23_000_000).contains(&delay), "{delay}");
    assert_eq!(outputs[2], "ok 7 20ms");
}

fn draws_depend_only_on_the_seed() {
    let starts = ["1 0 start 1 1", "1 0 start 2 1", "1 0 start 1 1"];
    let outputs = exchange(&starts.map(|start| [start, "1 0 request 7 draw", "1 0 stop"]).concat());
    assert_eq!(outputs[1], outputs[7]);
    assert_ne!(outputs[1], outputs[4]);
}

fn reports_panics_and_real_resources() {
    for (command, expected) in [
        ("panic", "crash panic: detached\tat driver::Probe::request(driver.rs:"),
        ("thread", "abort a node started a thread"),
        ("socket", "abort a node opened a real socket"),
        ("file", "abort a node used the real file log"),
        ("remove", "abort a node used the real file log"),
        ("abort", "abort on purpose"),
        ("nap", "abort a node put its only thread to sleep"),
        ("block", "abort a node blocked its only thread"),
    ] {
        let outputs = exchange(&["1 0 start 1 1", &format!("1 0 request 7 {command}")]);
        assert!(outputs[1].contains(expected), "{command}: {outputs:?}");
    }
}

fn main() {
    if std::env::var_os("LABRYS_INPUT").is_some() {
        return labrys::tokio::serve::<Probe>().unwrap();
    }
    sleeps_in_virtual_time();
    draws_depend_only_on_the_seed();
    reports_panics_and_real_resources();
}
