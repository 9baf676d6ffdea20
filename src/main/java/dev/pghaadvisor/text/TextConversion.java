package dev.pghaadvisor.text;

import java.util.function.BiFunction;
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
		return (value != null) ? type.cast(this.render.apply(value, context)) : null;
	}

}
