package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import java.util.LinkedHashMap;
import java.util.Map;

/// An HTTP response.
record ApiResponse(int status, Map<String, String> headers, String body) {
  private static final String TYPE = "Content-Type";
  private static final String TEXT = "text/plain; charset=utf-8";

  ApiResponse {
    headers = new LinkedHashMap<>(headers);
  }

  static ApiResponse empty(int status) {
    return new ApiResponse(status, Map.of(), "");
  }

  static ApiResponse text(int status, String body) {
    return new ApiResponse(status, Map.of(TYPE, TEXT), body);
  }

  static ApiResponse json(int status, String body) {
    return new ApiResponse(status, Map.of(TYPE, "application/json"), body);
  }

  /// Returns an error response. As in Toxiproxy, the body is JSON but the content type is plain
  /// text.
  static ApiResponse error(ApiException error) {
    return text(error.status(), ResponseJson.error(error) + "\n")
        .with("X-Content-Type-Options", "nosniff");
  }

  ApiResponse with(String header, String value) {
    Map<String, String> copy = new LinkedHashMap<>(headers);
    copy.put(header, value);
    return new ApiResponse(status, copy, body);
  }
}
