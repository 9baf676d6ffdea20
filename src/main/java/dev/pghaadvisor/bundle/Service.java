package dev.pghaadvisor.bundle;

/**
 * A systemd unit to start on a host.
 *
 * @param unit the unit's name
 * @param component the id of the component that owns the unit
 * @param founding whether the unit must start on the first host before it starts on the
 * other hosts
 */
public record Service(String unit, String component, boolean founding) {
}
