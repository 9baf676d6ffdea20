package dev.pghaadvisor.plan.inventory;

import dev.pghaadvisor.plan.shape.Shape;

/** One of the two clusters in a bundle with a standby. */
public record Site(Shape shape, Inventory inventory) {
}
