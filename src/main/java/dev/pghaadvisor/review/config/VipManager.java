package dev.pghaadvisor.review.config;

import java.util.Optional;

/**
 * The settings of vip-manager, which holds the virtual IP while a key in the DCS has a
 * certain value.
 *
 * @param type the kind of DCS
 */
public record VipManager(Entry key, Entry value, Entry ip, Entry type) {

	/** Also accepts the names from before version 1.0. */
	static Optional<VipManager> of(Entry root) {
		Entry key = root.at("trigger-key").or(root.at("key"));
		Entry type = root.at("dcs-type").or(root.at("endpoint_type")).or(root.at("type"));
		return (root.at("trigger-key").isSet() || (root.at("ip").isSet() && key.or(type).isSet()))
				? Optional.of(new VipManager(key, root.at("trigger-value").or(root.at("nodename")).or(root.at("host")),
						root.at("ip"), type))
				: Optional.empty();
	}

}
