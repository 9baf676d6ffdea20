package dev.pghaadvisor.forecast;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes a recording with one run per line, so that diffs are readable. */
public final class RecordingJson {

	private static final JsonMapper JSON = JsonMapper.builder()
		.disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
		.build();

	private RecordingJson() {
	}

	/** The output is deterministic. */
	public static String of(Record recording) {
		return JSON.writer().with(new Lines()).writeValueAsString(recording) + "\n";
	}

	/** Prints each object nested inside a drill on a single line. */
	private static final class Lines extends DefaultPrettyPrinter {

		private static final long serialVersionUID = 1;

		private static final int DRILL = 3;

		private static final int RUNS = 4;

		Lines() {
			_objectIndenter = new Depth(DRILL);
			_arrayIndenter = new Depth(RUNS);
		}

		@Override
		public DefaultPrettyPrinter createInstance() {
			return new Lines();
		}

		@Override
		public void writeObjectNameValueSeparator(JsonGenerator generator) {
			generator.writeRaw(": ");
		}

		@Override
		public void writeEndObject(JsonGenerator generator, int entries) {
			boolean line = _nesting > DRILL;
			_nesting--;
			if (entries > 0) {
				if (line) {
					generator.writeRaw(' ');
				}
				else {
					_objectIndenter.writeIndentation(generator, _nesting);
				}
			}
			generator.writeRaw('}');
		}

		@Override
		public void writeEndArray(JsonGenerator generator, int values) {
			_nesting--;
			if (values > 0) {
				_arrayIndenter.writeIndentation(generator, _nesting);
			}
			generator.writeRaw(']');
		}

	}

	private static final class Depth extends DefaultIndenter {

		private static final long serialVersionUID = 1;

		private final int deepest;

		Depth(int deepest) {
			super("  ", "\n");
			this.deepest = deepest;
		}

		@Override
		public boolean isInline() {
			return false;
		}

		@Override
		public void writeIndentation(JsonGenerator generator, int level) {
			if (level > this.deepest) {
				generator.writeRaw(' ');
			}
			else {
				super.writeIndentation(generator, level);
			}
		}

	}

}
