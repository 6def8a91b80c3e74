package dev.labrys.nemesis.fault;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Links between nodes in canonical order, such as `n1<>n2+n3>n1`.
public record LinkSet(List<Link> links) {

  public LinkSet {
    links =
        links.stream().sorted(Comparator.comparing(Link::from).thenComparing(Link::to)).toList();
  }

  static LinkSet parse(String text) {
    return new LinkSet(Arrays.stream(text.split("\\+", -1)).map(Link::parse).toList());
  }

  @Override
  public String toString() {
    return links.stream().map(Link::toString).collect(Collectors.joining("+"));
  }
}
