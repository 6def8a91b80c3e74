package dev.labrys.nemesis.toxiproxy.internal;

/// A rejected request, with the status and message of the response.
public final class ApiException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  public ApiException(int status, String message) {
    super(message);
    this.status = status;
  }

  /// Returns an exception for a malformed body.
  static ApiException badBody(String problem) {
    return new ApiException(400, "bad request body: " + problem);
  }

  public static ApiException missing(String field) {
    return new ApiException(400, "missing required field: " + field);
  }

  /// Returns an exception for an exceeded limit.
  public static ApiException tooMany(String what, int max) {
    return new ApiException(400, "too many %s: the limit is %d".formatted(what, max));
  }

  public int status() {
    return status;
  }

  public String text() {
    String message = getMessage();
    return message == null ? "" : message;
  }
}
