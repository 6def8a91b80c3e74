package dev.labrys.harness.report;

import java.io.IOException;
import java.nio.file.Path;

/// Measures the diagrams of run reports in a real browser. The tests of other modules use it too.
public final class DiagramInspector implements AutoCloseable {
  private static final String DEFECTS =
      """
      (() => {
        const all = (selector) => [...document.querySelectorAll(".diagram " + selector)];
        const box = (node) => node.getBoundingClientRect();
        const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5
          && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1.5;
        const frame = box(all("> svg")[0]);
        const defects = all(".label ~ :not(.label)").map(() => "a mark is drawn over the labels");
        for (const label of all(".label text")) {
          const own = box(label);
          const marks = all(":is(.label text, circle, .tip)").filter((mark) => mark !== label);
          if (marks.some((mark) => overlap(own, box(mark)))) defects.push("overlaps: " + label.textContent);
          if (own.left < frame.left - 1 || own.right > frame.right + 1) defects.push("cut off: " + label.textContent);
        }
        const unlabeled = all(".shaft").length - all(".label").length;
        if (unlabeled > 0) defects.push(unlabeled + " arrows have no label");
        const hasClientLane = all(".lifeline.clients").length > 0;
        if (all(".exchange").length > 0 && !hasClientLane) defects.push("the clients have no lane");
        document.querySelector(".story li:last-child").scrollIntoView();
        if (box(document.querySelector(".names")).top < -1) defects.push("the names scroll away");
        return defects.join("; ");
      })()
      """;

  private final Browser browser;

  /// Starts a browser with its files in `folder`.
  public DiagramInspector(Path folder) throws IOException {
    this.browser = Browser.open(folder);
  }

  /// Returns what is wrong with the diagram of a page, or an empty string.
  public synchronized String defects(Path page) {
    browser.visit(page);
    return browser.read(DEFECTS) + String.join("; ", browser.errors());
  }

  @Override
  public void close() {
    browser.close();
  }
}
