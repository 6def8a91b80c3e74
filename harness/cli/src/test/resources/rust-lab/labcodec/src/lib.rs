//! Stands in for the course's codec, with text instead of Protocol Buffers.

pub fn decode<T: std::str::FromStr>(data: &[u8]) -> Result<T, T::Err> {
    String::from_utf8_lossy(data).parse()
}
