/// The gateway of one node. docs/reference/line-protocol.md in Labrys lists all requests.
///
/// Throw a [Lines.Failure] only if a request can never take effect. After any other exception, the
/// outcome is unknown. Disable the retries of your driver, unless it promises to apply each request
/// once.
///
/// @param node the address of the node
record Gateway(String node) implements Lines.Handler {
  public static void main(String[] args) throws Exception {
    Lines.serve(Integer.parseInt(args[0]), () -> new Gateway(args[1]));
  }

  @Override
  public String handle(String request, String[] arguments) throws Exception {
    return switch (request) {
      case "get" -> get(arguments[0]);
      case "put" -> {
        put(arguments[0], arguments[1]);
        yield "";
      }
      case "cas" -> Boolean.toString(cas(arguments[0], arguments[1], arguments[2]));
      default -> throw new Lines.Failure("unsupported request " + request);
    };
  }

  /// Returns the value, or `-` if the key does not exist.
  private String get(String key) throws Exception {
    throw new Lines.Failure("get is not implemented in Gateway.java");
  }

  private void put(String key, String value) throws Exception {
    throw new Lines.Failure("put is not implemented in Gateway.java");
  }

  /// Returns whether it has replaced the value `old`. If that is `-`, the key must not exist.
  private boolean cas(String key, String old, String value) throws Exception {
    throw new Lines.Failure("cas is not implemented in Gateway.java");
  }
}
