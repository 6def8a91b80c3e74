package dev.labrys.nemesis.toxiproxy;

import com.google.gson.JsonObject;
import dev.labrys.nemesis.toxiproxy.TestBed.Reply;

/// A proxy created by a test.
public final class TestProxy implements TestBed.Resource {
  private final TestBed bed;
  private final String name;
  private int port;

  TestProxy(TestBed bed, String name) {
    this.bed = bed;
    this.name = name;
    readPort();
  }

  public String name() {
    return name;
  }

  public String path() {
    return "/proxies/" + name;
  }

  /// Returns the current or most recent listening port.
  public int port() {
    return port;
  }

  String listen() {
    return "127.0.0.1:" + port;
  }

  public JsonObject show() {
    return bed.get(path()).object();
  }

  /// Updates the proxy. Single quotes in the body stand for double quotes.
  Reply update(String body) {
    Reply reply = bed.patch(path(), body.replace('\'', '"'));
    readPort();
    return reply;
  }

  private void readPort() {
    String listen = show().get("listen").getAsString();
    port = Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1));
  }

  public void disable() {
    expect(update("{'enabled':false}"), 200);
  }

  void enable() {
    expect(update("{'enabled':true}"), 200);
  }

  /// Sends a request to add a toxic. Single quotes in the attributes stand for double quotes.
  public Reply requestToxic(String type, String stream, String attributes) {
    return bed.post(
        path() + "/toxics",
        "{'type':'%s','stream':'%s','attributes':{%s}}"
            .formatted(type, stream, attributes)
            .replace('\'', '"'));
  }

  /// Adds a toxic, and returns its name.
  public String add(String type, String stream, String attributes) {
    Reply reply = requestToxic(type, stream, attributes);
    expect(reply, 200);
    return reply.object().get("name").getAsString();
  }

  /// Adds a toxic that Toxiproxy lacks. Skips the test if the server does not support it.
  String addExtra(String type, String stream, String attributes) {
    bed.assumeLabrysServer();
    return add(type, stream, attributes);
  }

  /// Updates a toxic. Single quotes in the body stand for double quotes.
  public void set(String toxic, String body) {
    expect(bed.patch(path() + "/toxics/" + toxic, body.replace('\'', '"')), 200);
  }

  public void remove(String toxic) {
    expect(bed.delete(path() + "/toxics/" + toxic), 204);
  }

  private void expect(Reply reply, int status) {
    if (reply.status() != status) {
      throw new AssertionError("%s: %d %s".formatted(name, reply.status(), reply.text()));
    }
  }

  @Override
  public void close() {
    bed.delete(path());
  }
}
