package dev.pghaadvisor.text;

import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.thymeleaf.TemplateEngine;
import org.thymeleaf.cache.StandardCacheManager;
import org.thymeleaf.context.IExpressionContext;
import org.thymeleaf.spring6.dialect.SpringStandardDialect;
import org.thymeleaf.standard.StandardDialect;
import org.thymeleaf.standard.expression.IStandardConversionService;

/**
 * Gives a template's double braces, as in <code>${{view.headline()}}</code>, the meaning
 * "in the reader's language". Single braces print a value as it is.
 */
public record TextConversion(
		BiFunction<Object, IExpressionContext, String> render) implements IStandardConversionService {

	/** Where a template sets "unbroken", a number stays on one line with its unit. */
	private static final Pattern BEFORE_UNIT = Pattern.compile(" (?<=\\d )(?=%|(?:ms|s|min|h|[kKMGT]i?B|[MG]bit"
			+ "|(?:second|minute|hour|day|week|month|year|core)s?|(?:Sekunde|Minute|Stunde|Woche)n?|(?:Tag|Monat|Jahr|Kern)(?:en?)?)\\b)");

	/**
	 * All engines share one default dialect, so each gets its own. Otherwise, the last
	 * conversion would apply to all.
	 */
	public void addTo(TemplateEngine engine) {
		SpringStandardDialect own = new SpringStandardDialect();
		own.setEnableSpringELCompiler(true);
		own.setConversionService(this);
		engine.setDialects(engine.getDialects()
			.stream()
			.map((dialect) -> (dialect instanceof StandardDialect) ? own : dialect)
			.collect(Collectors.toSet()));
		// The recommendation alone overflows Thymeleaf's default of 500 parsed
		// expressions.
		StandardCacheManager caches = new StandardCacheManager();
		caches.setExpressionCacheMaxSize(10_000);
		engine.setCacheManager(caches);
	}

	@Override
	public <T> @Nullable T convert(IExpressionContext context, @Nullable Object value, Class<T> type) {
		if (value == null) {
			return null;
		}
		String text = this.render.apply(value, context);
		boolean unbroken = Boolean.TRUE.equals(context.getVariable("unbroken"));
		return type.cast(unbroken ? BEFORE_UNIT.matcher(text).replaceAll("\u00a0") : text);
	}

}
