package dev.labrys.nemesis.toxiproxy;

import java.io.IOException;

/// Thrown when an address is malformed or can't be bound.
final class ListenException extends IOException {
  private static final long serialVersionUID = 1L;

  ListenException(String message) {
    super(message);
  }

  String text() {
    String message = getMessage();
    return message == null ? "" : message;
  }
}
