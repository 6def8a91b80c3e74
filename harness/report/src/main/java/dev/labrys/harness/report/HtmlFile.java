package dev.labrys.harness.report;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/// A self-contained HTML file, generated from a jte template in `src/main/jte`.
///
/// Data from a run can never execute in the page: the templates escape all text, data is embedded
/// as inert JSON, the script only writes text nodes, and the content security policy blocks all
/// other scripts and all network requests.
///
/// @param template the name of the template
/// @param styles the style sheet resources, in cascade order
/// @param scripts the script resources, in dependency order
record HtmlFile(String template, List<String> styles, List<String> scripts) {
  /// Data up to this size is embedded as plain JSON. Larger data is compressed.
  private static final int PLAIN_LIMIT = 1 << 18;

  private static final TemplateEngine TEMPLATES =
      TemplateEngine.createPrecompiled(
          null, ContentType.Html, HtmlFile.class.getClassLoader(), HtmlFile.class.getPackageName());

  private static final JsonFactory FACTORY =
      JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  HtmlFile {
    styles = List.copyOf(styles);
    scripts = List.copyOf(scripts);
  }

  /// Writes a JSON value.
  @FunctionalInterface
  interface JsonSource {
    void write(JsonGenerator json);
  }

  /// Writes the file as UTF-8, without closing `out`.
  ///
  /// @param parameters those of the template, besides this `file`
  void write(Map<String, Object> parameters, OutputStream out) throws IOException {
    Map<String, Object> all = new HashMap<>(parameters);
    all.put("file", this);
    StringOutput page = new StringOutput();
    TEMPLATES.render(template, all, page);
    out.write(page.toString().stripLeading().getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /// JSON in a form that can be embedded in a script element.
  record Data(String encoding, String text) {}

  static Data data(JsonSource source) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
      source.write(json);
    }
    byte[] data = bytes.toByteArray();
    return data.length <= PLAIN_LIMIT
        ? new Data("plain", escapeForScript(data))
        : new Data("gzip", compress(data));
  }

  /// Escapes JSON so that it cannot close the enclosing script element.
  private static String escapeForScript(byte[] json) {
    return new String(json, StandardCharsets.UTF_8)
        .replace("<", "\\u003c")
        .replace(">", "\\u003e")
        .replace("&", "\\u0026");
  }

  private static String compress(byte[] json) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  String script() {
    StringBuilder script = new StringBuilder("\n(() => {\n\"use strict\";\n");
    for (String name : scripts) {
      script.append(resource(name)).append('\n');
    }
    return script.append("})();\n").toString();
  }

  String style() {
    StringBuilder style = new StringBuilder();
    for (String name : styles) {
      style.append('\n').append(resource(name));
    }
    return style.toString();
  }

  static String policy(String script, String style) {
    return "default-src 'none'; script-src "
        + hash(script)
        + "; style-src "
        + hash(style)
        + "; img-src data:; base-uri 'none'; form-action 'none';"
        + " require-trusted-types-for 'script'; trusted-types 'none'";
  }

  private static String hash(String content) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8));
      return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  static String resource(String name) {
    try (InputStream in = HtmlFile.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("missing report resource: " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
