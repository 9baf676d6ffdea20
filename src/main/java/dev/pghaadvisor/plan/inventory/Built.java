package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.yaml.PlainText;
import org.jspecify.annotations.Nullable;

/**
 * Layout of an existing cluster. The layout is saved in answers.yaml so that later rule
 * changes never redesign a running cluster.
 *
 * @param size the distribution of roles across hosts
 * @param entry the entry point for clients
 */
public record Built(Footprint size, ClientAccess entry) {

	private static final String SIZE = "size";

	private static final String ENTRY = "entry";

	/** Inventory keys that store the layout. The design is written but never read. */
	public static final List<String> FIELDS = List.of("design", SIZE, ENTRY);

	public static Built of(Shape shape) {
		return new Built(shape.preset().orElseThrow(), shape.entry());
	}

	/** Returns whether an inventory describes an existing cluster. */
	static boolean isIn(Map<String, ?> inventory) {
		return inventory.containsKey(SIZE);
	}

	/**
	 * Reads the layout from an inventory. Returns null if the inventory has no layout.
	 * @throws InvalidInventoryException if there is no such size or entry point
	 */
	public static @Nullable Built read(Map<String, ?> inventory) {
		if (!isIn(inventory)) {
			return null;
		}
		List<InputError> errors = new ArrayList<>();
		Optional<Footprint> size = read(Footprint.class, SIZE, inventory.get(SIZE), errors);
		Optional<ClientAccess> entry = inventory.containsKey(ENTRY)
				? read(ClientAccess.class, ENTRY, inventory.get(ENTRY), errors) : Optional.of(ClientAccess.KEEPALIVED);
		if (size.isEmpty() || entry.isEmpty()) {
			throw new InvalidInventoryException(errors);
		}
		return new Built(size.get(), entry.get());
	}

	private static <T extends Enum<T> & Named> Optional<T> read(Class<T> type, String field, @Nullable Object given,
			List<InputError> errors) {
		Optional<T> value = (given instanceof String text)
				? Named.find(type, PlainText.of(text).toLowerCase(Locale.ROOT)) : Optional.empty();
		if (value.isEmpty()) {
			errors.add(new InputError(field, "This " + field + " doesn't exist",
					Arrays.stream(type.getEnumConstants()).map(Named::id).toList()));
		}
		return value;
	}

	/** Returns the layout in the format that {@link #read} expects. */
	public Map<String, String> toMap() {
		Map<String, String> map = new LinkedHashMap<>();
		map.put("design", this.size.design().id());
		map.put(SIZE, this.size.id());
		map.put(ENTRY, this.entry.id());
		return map;
	}

}
