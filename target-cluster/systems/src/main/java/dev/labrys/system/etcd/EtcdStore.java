package dev.labrys.system.etcd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.labrys.keyvalue.KeyValueStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// The key/value store of an etcd cluster, reached through one server.
record EtcdStore(EtcdGateway gateway, boolean readsLocally) implements KeyValueStore {

  @Override
  public Optional<String> get(String key, Duration timeout) throws IOException {
    ObjectNode range = Requests.key(key).put("serializable", readsLocally);
    return EtcdGateway.decode(gateway.send("/v3/kv/range", range, timeout).at("/kvs/0/value"));
  }

  @Override
  public void put(String key, String value, Duration timeout) throws IOException {
    gateway.send("/v3/kv/put", Requests.put(key, value), timeout);
  }

  @Override
  public boolean compareAndPut(
      String key, Optional<String> expected, String value, Duration timeout) throws IOException {
    ObjectNode condition =
        expected
            .map(text -> Requests.put(key, text).put("target", "VALUE"))
            .orElseGet(() -> Requests.key(key).put("target", "VERSION").put("version", "0"));
    ObjectNode transaction = Requests.object();
    transaction.putArray("compare").add(condition.put("result", "EQUAL"));
    transaction.putArray("success").addObject().set("request_put", Requests.put(key, value));
    return gateway.send("/v3/kv/txn", transaction, timeout).path("succeeded").asBoolean();
  }

  @Override
  public void close() {
    gateway.close();
  }
}
