package dev.brokenfixture.upper.second;

import dev.brokenfixture.upper.first.First;

/** Breaks the rule on purpose, in a nested package. */
public record Second(First first) {

}
