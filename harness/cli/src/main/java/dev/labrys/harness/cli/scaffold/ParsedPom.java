package dev.labrys.harness.cli.scaffold;

import dev.labrys.harness.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// A Maven POM as it is written, without inheritance or interpolation.
record ParsedPom(Path directory, Element project) {
  static final String FILE = "pom.xml";

  static ParsedPom read(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      DocumentBuilder parser = factory.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler());
      return new ParsedPom(directory, parser.parse(file.toFile()).getDocumentElement());
    } catch (ParserConfigurationException | SAXException e) {
      throw CommandFailure.usage("cannot read %s: %s".formatted(file, e.getMessage()));
    }
  }

  /// Returns the text of each element that an XPath selects.
  List<String> values(String path) {
    try {
      NodeList nodes =
          (NodeList)
              XPathFactory.newDefaultInstance()
                  .newXPath()
                  .evaluate(path, project, XPathConstants.NODESET);
      return IntStream.range(0, nodes.getLength())
          .mapToObj(i -> nodes.item(i).getTextContent().strip())
          .toList();
    } catch (XPathExpressionException e) {
      throw new IllegalArgumentException(path, e);
    }
  }

  /// Returns the `groupId`, `artifactId` or `version`.
  String coordinate(String name) {
    return Stream.of(name, "parent/" + name)
        .flatMap(path -> values(path).stream())
        .findFirst()
        .orElseThrow(() -> CommandFailure.usage(directory.resolve(FILE) + " has no " + name));
  }

  String packaging() {
    return values("packaging").stream().findFirst().orElse("jar");
  }

  /// Returns this POM and, recursively, its modules outside of profiles.
  List<ParsedPom> reactor() throws IOException {
    Map<Path, ParsedPom> found = new LinkedHashMap<>();
    collect(found);
    return List.copyOf(found.values());
  }

  private void collect(Map<Path, ParsedPom> found) throws IOException {
    found.put(directory, this);
    for (String name : values("modules/module")) {
      Path module = directory.resolve(name.replaceFirst("/pom\\.xml$", "")).normalize();
      if (!found.containsKey(module)) {
        read(module).collect(found);
      }
    }
  }
}
