package dev.pghaadvisor.web.language;

import java.util.Map;
import java.util.Set;

import org.thymeleaf.dialect.AbstractDialect;
import org.thymeleaf.dialect.IExecutionAttributeDialect;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.templatemode.TemplateMode;

/** Translates rendered output, so that templates need no translation markup. */
final class TranslationDialect extends AbstractDialect implements IPostProcessorDialect, IExecutionAttributeDialect {

	static final String PHRASEBOOKS = "phrasebooks";

	private static final int LAST = 1000;

	private final Phrasebooks phrasebooks;

	TranslationDialect(Phrasebooks phrasebooks) {
		super("Translation");
		this.phrasebooks = phrasebooks;
	}

	@Override
	public int getDialectPostProcessorPrecedence() {
		return LAST;
	}

	@Override
	public Set<IPostProcessor> getPostProcessors() {
		return Set.of(new PostProcessor(TemplateMode.HTML, TranslationHandler.class, LAST));
	}

	@Override
	public Map<String, Object> getExecutionAttributes() {
		return Map.of(PHRASEBOOKS, this.phrasebooks);
	}

}
