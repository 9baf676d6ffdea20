package dev.brokenfixture.upper;

/** A type in the upper package. */
public record Upper(String name) {

}
