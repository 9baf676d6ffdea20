package dev.pghaadvisor.text;

import java.util.Locale;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;
import org.thymeleaf.TemplateEngine;
import org.thymeleaf.context.IExpressionContext;
import org.thymeleaf.standard.StandardDialect;
import org.thymeleaf.standard.expression.IStandardConversionService;

/**
 * Gives a template's double braces, as in <code>${{view.headline()}}</code>, the meaning
 * "in the reader's language". Single braces print a value as it is.
 */
public record TextConversion(BiFunction<Object, Locale, String> render) implements IStandardConversionService {

	public void addTo(TemplateEngine engine) {
		engine.getDialects().forEach((dialect) -> {
			if (dialect instanceof StandardDialect standard) {
				standard.setConversionService(this);
			}
		});
	}

	@Override
	public <T> @Nullable T convert(IExpressionContext context, @Nullable Object value, Class<T> type) {
		return (value == null) ? null : type.cast(this.render.apply(value, context.getLocale()));
	}

}
