/*
 * Licensed to the Apache Software Foundation (ASF) under one or more
 * contributor license agreements.  See the NOTICE file distributed with
 * this work for additional information regarding copyright ownership.
 * The ASF licenses this file to You under the Apache License, Version 2.0
 * (the "License"); you may not use this file except in compliance with
 * the License.  You may obtain a copy of the License at
 *
 *     http://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.labrys.sdk.internal;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// The protocol's names for the constants of an enum, such as `vote-request`.
final class Keywords<E extends Enum<E>> {
  private final Map<String, E> constants = new LinkedHashMap<>();
  private final Map<E, String> words = new HashMap<>();

  Keywords(E[] values) {
    for (E value : values) {
      String word = value.name().toLowerCase(Locale.ROOT).replace('_', '-');
      constants.put(word, value);
      words.put(value, word);
    }
  }

  String word(E value) {
    return Objects.requireNonNull(words.get(value));
  }

  E parse(String word) {
    E value = constants.get(word);
    if (value == null) {
      throw new IllegalArgumentException(
          "expected one of %s instead of '%.40s'"
              .formatted(String.join(", ", constants.keySet()), word));
    }
    return value;
  }
}
