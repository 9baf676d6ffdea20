package dev.pghaadvisor.text;

import java.util.List;

/** A message's argument that lists other arguments. */
record Joined(String separator, List<?> parts) {
}
