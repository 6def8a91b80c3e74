package dev.labrys.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CapabilitiesTest {
  private static final Capabilities SOME =
      Capabilities.none()
          .with(Capability.CUT_LINKS)
          .without(Capability.SHIFT_CLOCK, "libfaketime is not installed")
          .probed(Capability.PAUSE, Optional.of("not permitted to signal the process"))
          .probed(Capability.DELAY_LINKS, Optional.empty());

  @Test
  void explainsDeniedCapability() {
    assertThat(SOME.has(Capability.PAUSE)).isFalse();
    assertThat(SOME.found()).containsExactly(Capability.CUT_LINKS, Capability.DELAY_LINKS);
    assertThat(SOME.unsupportedReason(Capability.CUT_LINKS)).isEmpty();
    assertThat(SOME.unsupportedReason(Capability.SHIFT_CLOCK))
        .contains("libfaketime is not installed");
    assertThatThrownBy(() -> SOME.require(Capability.PAUSE))
        .hasMessage("can't pause and resume a node: not permitted to signal the process");
    assertThat(SOME.denied()).containsOnlyKeys(Capability.PAUSE, Capability.SHIFT_CLOCK);
  }

  @Test
  void supportsNothingByDefault() {
    assertThat(Capability.values()).noneMatch(Capabilities.none()::has);
    assertThat(Capability.values())
        .allMatch(each -> Capabilities.none().unsupportedReason(each).isPresent());
    assertThat(Capabilities.none().denied()).isEmpty();
  }

  @Test
  void rejectsMissingCapabilityWithReason() {
    assertThatCode(() -> SOME.require(Capability.CUT_LINKS)).doesNotThrowAnyException();
    assertThatThrownBy(() -> SOME.require(Capability.SHIFT_CLOCK))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessage("can't shift the wall clock of a node: libfaketime is not installed");
    assertThatThrownBy(() -> SOME.require(Capability.FILL_DISK))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("this needs nodes that Labrys starts as root");
  }

  @Test
  void lastDeclarationWins() {
    assertThat(SOME.with(Capability.PAUSE).unsupportedReason(Capability.PAUSE)).isEmpty();
    assertThat(SOME.without(Capability.CUT_LINKS, "no").found())
        .containsExactly(Capability.DELAY_LINKS);
  }

  @Test
  void rejectsContradictionAndDenialWithoutReason() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SOME.without(Capability.FILL_DISK, " "))
        .withMessageContaining("FILL_DISK");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Capabilities(SOME.denied().keySet(), SOME.denied()))
        .withMessageContaining("SHIFT_CLOCK");
  }
}
