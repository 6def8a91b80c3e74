package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MarkdownTest {
  @Test
  void textFromANodeMentionsNobody() {
    assertThat(Markdown.escape("@team, see raft@v3")).doesNotContain("@team").contains("raft@v3");
  }

  @Test
  void aChatMessageHasNoLinkOrMention() {
    assertThat(Markdown.withoutLinks("@channel [log in](https://example.com)"))
        .doesNotContain("@channel", "://");
  }
}
