package dev.labrys.harness.engine.spec;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.container.Image;
import dev.labrys.cluster.container.ToxiproxyContainer;
import dev.labrys.nemesis.links.ToxiproxyLinks;
import java.net.URI;
import java.util.Optional;

/// The links between the nodes of a real cluster, and between nodes and clients.
public sealed interface LinkPlan {

  /// Returns the text that [#parse] reads.
  String text();

  /// Returns whether these links need nothing but the embedded proxy.
  default boolean allowsEmbedded() {
    return this instanceof Automatic || this instanceof Embedded;
  }

  /// Shopify's Toxiproxy for nodes in containers, if a run can use it, and otherwise [Embedded].
  record Automatic() implements LinkPlan {
    @Override
    public String text() {
      return "auto";
    }
  }

  /// Proxies embedded in the runner process.
  record Embedded() implements LinkPlan {
    @Override
    public String text() {
      return "proxies";
    }
  }

  /// Proxies on a Toxiproxy server that is running on this machine.
  ///
  /// @param api the address of its HTTP API
  record Server(Address api) implements LinkPlan {

    /// Returns the server at a URL.
    ///
    /// @throws InvalidInputException if `text` is not the URL of a Toxiproxy server
    public static Server of(String text) {
      String message =
          "expected the URL of a Toxiproxy server such as http://127.0.0.1:%d, not %s"
              .formatted(ToxiproxyLinks.DEFAULT_PORT, text);
      try {
        URI url = URI.create(text);
        boolean isPlain =
            "http".equals(url.getScheme())
                && url.getUserInfo() == null
                && url.getQuery() == null
                && url.getFragment() == null
                && Optional.ofNullable(url.getPath()).orElse("").matches("/?");
        if (!isPlain || url.getHost() == null) {
          throw new InvalidInputException(message);
        }
        String host = url.getHost().replace("[", "").replace("]", "");
        return new Server(
            new Address(host, url.getPort() < 0 ? ToxiproxyLinks.DEFAULT_PORT : url.getPort()));
      } catch (IllegalArgumentException e) {
        throw new InvalidInputException(message, e);
      }
    }

    @Override
    public String text() {
      return "http://" + api;
    }
  }

  /// Proxies on a Toxiproxy server in a container that is started for this run.
  ///
  /// @param image the image of the container
  record Contained(String image) implements LinkPlan {

    public Contained {
      if (!Image.isName(image)) {
        throw new InvalidInputException("invalid image name: " + image);
      }
    }

    @Override
    public String text() {
      return "toxiproxy:" + image;
    }
  }

  /// No proxies: the kernel drops packets between the nodes, whose processes are in network
  /// namespaces.
  record Kernel() implements LinkPlan {
    @Override
    public String text() {
      return "kernel";
    }
  }

  /// Parses `auto`, `proxies`, `kernel`, `toxiproxy`, `toxiproxy:IMAGE` or a URL.
  ///
  /// @throws InvalidInputException if `text` is none of these
  static LinkPlan parse(String text) {
    return switch (text) {
      case "auto" -> new Automatic();
      case "proxies" -> new Embedded();
      case "kernel" -> new Kernel();
      case "toxiproxy" -> new Contained(ToxiproxyContainer.IMAGE);
      case String _ when text.startsWith("toxiproxy:") -> new Contained(text.split(":", 2)[1]);
      case String _ when text.contains("://") -> Server.of(text);
      default ->
          throw new InvalidInputException(
              "expected auto, proxies, kernel, toxiproxy, toxiproxy:IMAGE or a URL, not " + text);
    };
  }
}
