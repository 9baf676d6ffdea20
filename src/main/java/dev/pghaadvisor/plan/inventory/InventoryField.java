package dev.pghaadvisor.plan.inventory;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * An inventory field. The field's declaration in {@link InventoryFields} drives the form,
 * the OpenAPI schema, answers.yaml and the reader.
 *
 * @param <T> the value type
 */
public final class InventoryField<T> {

	/** Sections of the form. MAIN and BACKUPS are always visible. */
	public enum Group {

		MAIN, CLUSTER, NETWORK, POSTGRESQL, HOSTS, SIZES, BACKUPS

	}

	private final String id;

	private final FieldType<T> type;

	private final Function<InventoryReader, @Nullable T> byDefault;

	private BiFunction<InventoryReader, InventoryField<T>, @Nullable T> reading = InventoryReader::read;

	private Predicate<InventoryReader> existing = (reader) -> true;

	private BiPredicate<Settings, Set<Role>> asked = (settings, roles) -> true;

	private Group group = Group.HOSTS;

	private Message label = Message.NONE;

	private BiFunction<Inventory, Settings, Message> hint = (inventory, settings) -> Message.NONE;

	private String description = "";

	private @Nullable Object sample;

	private boolean derived;

	private boolean lines;

	private boolean harmless;

	InventoryField(String id, FieldType<T> type, Function<InventoryReader, @Nullable T> byDefault) {
		this.id = id;
		this.type = type;
		this.byDefault = byDefault;
	}

	/** Adds the field to the form. */
	InventoryField<T> in(Group part, Message name, Message help) {
		return in(part, name, (inventory, settings) -> help);
	}

	InventoryField<T> in(Group part, Message name, BiFunction<Inventory, Settings, Message> help) {
		this.group = part;
		this.label = name;
		this.hint = help;
		return this;
	}

	/** Sets the field's API description. */
	InventoryField<T> described(String text) {
		this.description = text;
		return this;
	}

	/**
	 * Sets the API description and a sample value, for fields that the example inventory
	 * lacks.
	 */
	InventoryField<T> described(String text, Object example) {
		this.sample = example;
		return described(text);
	}

	/** Replaces the type's reader. */
	InventoryField<T> readBy(BiFunction<InventoryReader, InventoryField<T>, @Nullable T> way) {
		this.reading = way;
		return this;
	}

	/** Ignores the field unless the condition is true. */
	InventoryField<T> existsIf(Predicate<InventoryReader> condition) {
		this.existing = condition;
		return this;
	}

	/** Ignores and hides the field unless the add-on is chosen. */
	InventoryField<T> onlyWith(Predicate<AddOns> addOn) {
		return existsIf((reader) -> addOn.test(reader.shape().addOns()))
			.askedIf((settings, roles) -> addOn.test(AddOns.of(settings)));
	}

	/** Hides the field unless the settings and roles match. */
	InventoryField<T> askedIf(BiPredicate<Settings, Set<Role>> condition) {
		this.asked = condition;
		return this;
	}

	/**
	 * Marks the field as derived: if you leave it empty, its value comes from other
	 * fields.
	 */
	InventoryField<T> derived() {
		this.derived = true;
		return this;
	}

	/** Shows the field as a text area with one entry per line. */
	InventoryField<T> inLines() {
		this.lines = true;
		return this;
	}

	/** Marks the field as not sensitive, so that anonymised reports keep its value. */
	InventoryField<T> harmless() {
		this.harmless = true;
		return this;
	}

	/** The field's name in JSON, forms and answers.yaml. */
	public String id() {
		return this.id;
	}

	public Group group() {
		return this.group;
	}

	public Message label() {
		return this.label;
	}

	public Message hint(Inventory inventory, Settings settings) {
		return this.hint.apply(inventory, settings);
	}

	/**
	 * Returns whether the form shows the field.
	 * @param roles the host's roles, or all roles for a cluster-wide field
	 */
	public boolean isAsked(Settings settings, Set<Role> roles) {
		return this.asked.test(settings, roles);
	}

	public boolean isDerived() {
		return this.derived;
	}

	public boolean isInLines() {
		return this.lines;
	}

	public boolean isHarmless() {
		return this.harmless;
	}

	FieldType<T> type() {
		return this.type;
	}

	@Nullable T byDefault(InventoryReader reader) {
		return this.byDefault.apply(reader);
	}

	@Nullable T read(InventoryReader reader) {
		return this.existing.test(reader) ? this.reading.apply(reader, this) : null;
	}

	/**
	 * The field's OpenAPI schema.
	 * @param example the field's value in an example inventory
	 */
	public Map<String, Object> schema(@Nullable Object example) {
		Map<String, Object> schema = new LinkedHashMap<>(this.type.schema());
		if (!this.description.isEmpty()) {
			schema.put("description", this.description);
		}
		Object shown = (this.sample != null) ? this.sample : example;
		if (shown != null) {
			schema.put("example", shown);
		}
		return schema;
	}

	/** Looks up this field's value, or returns null if there is none. */
	@SuppressWarnings("unchecked")
	@Nullable T in(Map<InventoryField<?>, Object> values) {
		return (T) values.get(this);
	}

	/**
	 * Validates this field's value.
	 * @throws IllegalArgumentException if the value is out of range or empty
	 */
	void check(Map<InventoryField<?>, Object> values) {
		T value = Objects.requireNonNull(in(values));
		if (!this.type.valid().test(value)) {
			throw new IllegalArgumentException(this.id + " can't be " + value);
		}
	}

	/** Converts all non-empty fields to JSON. */
	static Map<String, Object> toMap(List<InventoryField<?>> fields, Map<InventoryField<?>, Object> values) {
		Map<String, Object> map = new LinkedHashMap<>();
		fields.forEach((field) -> field.write(values, map));
		return map;
	}

	private void write(Map<InventoryField<?>, Object> values, Map<String, Object> json) {
		T value = in(values);
		if (value != null && !(value instanceof List<?> list && list.isEmpty())) {
			json.put(this.id, this.type.writer().apply(value));
		}
	}

	@Override
	public String toString() {
		return this.id;
	}

}
