package dev.labrys.cli.scaffold;

import dev.labrys.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
record Pom(Path directory, Element project) {
  static final String FILE = "pom.xml";

  /// Matches a comment, CDATA or a tag. The groups of a tag are the leading slash, the name and the
  /// trailing slash.
  private static final Pattern MARKUP =
      Pattern.compile(
          "(?s)<!--.*?-->|<!\\[CDATA\\[.*?]]>|<(/?)([\\w.:-]+)(?:\"[^\"]*\"|[^\">])*?(/?)>");

  private static final Pattern INDENT = Pattern.compile("(?m)^([ \\t]+)<modelVersion");

  static Pom read(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      DocumentBuilder parser = factory.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler());
      return new Pom(directory, parser.parse(file.toFile()).getDocumentElement());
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
  List<Pom> reactor() throws IOException {
    Map<Path, Pom> found = new LinkedHashMap<>();
    collect(found);
    return List.copyOf(found.values());
  }

  private void collect(Map<Path, Pom> found) throws IOException {
    found.put(directory, this);
    for (String name : values("modules/module")) {
      Path module = directory.resolve(name.replaceFirst("/pom\\.xml$", "")).normalize();
      if (!found.containsKey(module)) {
        read(module).collect(found);
      }
    }
  }

  /// Returns the text of the file with another profile, in the file's own indentation and line
  /// ends. Nothing else changes.
  String withProfile(String profile) throws IOException {
    String text = Files.readString(directory.resolve(FILE));
    String section = "<profiles>\n" + profile.indent(2) + "</profiles>";
    int depth = 0;
    for (Matcher tag = MARKUP.matcher(text); tag.find(); ) {
      if (tag.group(2) == null) {
        continue;
      }
      boolean isEmpty = !tag.group(3).isEmpty();
      depth += isEmpty ? 0 : tag.group(1).isEmpty() ? 1 : -1;
      if (depth == 0) {
        return splice(text, tag.start(), tag.start(), section.indent(2));
      } else if (depth == 1 && tag.group(2).equals("profiles")) {
        return isEmpty
            ? splice(text, tag.start(), tag.end(), section.indent(2).strip())
            : splice(text, tag.start(), tag.start(), profile.indent(4).substring(2) + "  ");
      }
    }
    throw new IllegalStateException("the POM in " + directory + " does not end");
  }

  private static String splice(String text, int start, int end, String lines) {
    String indent =
        INDENT.matcher(text).results().findFirst().map(match -> match.group(1)).orElse("  ");
    return text.substring(0, start)
        + lines.replace("  ", indent).replace("\n", text.contains("\r\n") ? "\r\n" : "\n")
        + text.substring(end);
  }
}
