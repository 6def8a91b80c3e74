package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Opens pages in a real browser and inspects what they show.
final class PageDriver implements AutoCloseable {
  private final Path folder;
  private final Browser browser;

  private PageDriver(Path folder, Browser browser) {
    this.folder = folder;
    this.browser = browser;
  }

  /// Starts a browser with its files in `folder`.
  static PageDriver in(Path folder) throws IOException {
    return new PageDriver(folder, Browser.open(folder));
  }

  /// Writes a page.
  @FunctionalInterface
  interface Page {
    void write(OutputStream out) throws IOException;
  }

  Browser browser() {
    return browser;
  }

  /// Opens a page. Returns its file.
  Path open(Page page) throws IOException {
    Path file = Files.createTempFile(folder, "page", ".html");
    try (OutputStream out = Files.newOutputStream(file)) {
      page.write(out);
    }
    browser.visit(file);
    return file;
  }

  /// Evaluates a JavaScript expression.
  String read(String expression) {
    return browser.read(expression);
  }

  double number(String expression) {
    return Double.parseDouble(read(expression));
  }

  String text(String selector) {
    return read("document.querySelector('" + selector + "').textContent");
  }

  String attribute(String selector, String name) {
    return read("document.querySelector('" + selector + "').getAttribute('" + name + "')");
  }

  /// Returns the id of the focused element.
  String focused() {
    return read("document.activeElement.id");
  }

  /// Returns the image of a canvas once pending frames are painted.
  String picture(String canvas) {
    return read(
        "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() =>"
            + " done(document.getElementById('ID').toDataURL()))))".replace("ID", canvas));
  }

  /// Returns whether a canvas has many colors, which indicates that something was drawn.
  boolean hasDrawing(String canvas) {
    picture(canvas);
    return read("(() => { const c = document.getElementById('ID');".replace("ID", canvas)
            + " const d = c.getContext('2d').getImageData(0, 0, c.width, c.height).data;"
            + " const seen = new Set();"
            + " for (let i = 0; i < d.length; i += 4) seen.add(d[i] << 16 | d[i+1] << 8 | d[i+2]);"
            + " return seen.size > 20; })()")
        .equals("true");
  }

  /// Asserts that there were no exceptions, no console messages, and no requests except for the
  /// page.
  void assertNoErrors() {
    assertThat(browser.errors()).isEmpty();
    assertThat(browser.requests())
        .allMatch(url -> url.startsWith("file:") && url.endsWith(".html"));
  }

  @Override
  public void close() {
    browser.close();
  }
}
