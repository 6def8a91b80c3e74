package dev.labrys.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class ListViewTest {
  private final List<Integer> numbers = new Random(1).ints(1_000, -500, 500).boxed().toList();

  @Test
  void filtersLikeAStream() {
    assertThat(ListView.filter(numbers, each -> each % 3 == 0))
        .isEqualTo(numbers.stream().filter(each -> each % 3 == 0).toList());
  }

  @Test
  void keepsTheOrderOfEqualKeys() {
    assertThat(ListView.sortBy(numbers, each -> each / 10))
        .isEqualTo(numbers.stream().sorted(Comparator.comparingInt(each -> each / 10)).toList());
  }

  @Test
  void groupsInTheOrderOfFirstOccurrence() {
    Map<Integer, List<Integer>> expected =
        numbers.stream()
            .collect(
                Collectors.groupingBy(each -> each % 7, LinkedHashMap::new, Collectors.toList()));

    assertThat(ListView.groupBy(numbers, each -> each % 7)).containsExactlyEntriesOf(expected);
  }
}
