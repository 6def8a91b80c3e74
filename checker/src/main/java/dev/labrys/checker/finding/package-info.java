/// The results of the checks of a run: findings, violations and the conclusion.
@NullMarked
package dev.labrys.checker.finding;

import org.jspecify.annotations.NullMarked;
