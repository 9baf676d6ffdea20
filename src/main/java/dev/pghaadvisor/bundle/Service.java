package dev.pghaadvisor.bundle;

/**
 * A unit that is started on a host.
 *
 * @param unit its name
 * @param component id of the component it belongs to
 * @param founding whether it must start on the first host before the others
 */
public record Service(String unit, String component, boolean founding) {
}
