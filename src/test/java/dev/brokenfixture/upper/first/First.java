package dev.brokenfixture.upper.first;

/** A type in the first nested package. */
public record First(String name) {

}
