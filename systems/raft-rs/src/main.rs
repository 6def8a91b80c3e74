//! The adapter as a program.

fn main() -> std::io::Result<()> {
    labrys::serve::<node::Node>()
}
