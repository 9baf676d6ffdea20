package dev.pghaadvisor.web.language;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.thymeleaf.context.ITemplateContext;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.ICloseElementTag;
import org.thymeleaf.model.IComment;
import org.thymeleaf.model.IDocType;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IProcessableElementTag;
import org.thymeleaf.model.IStandaloneElementTag;
import org.thymeleaf.model.ITemplateEnd;
import org.thymeleaf.model.IText;
import org.unbescape.html.HtmlEscape;

/**
 * Translates text nodes and user-facing attributes, including those for screen readers.
 * Code and elements marked with {@code translate="no"} are left unchanged. Thymeleaf
 * creates one handler for each page.
 */
public final class TranslationHandler extends AbstractTemplateHandler {

	private static final Set<String> CODE = Set.of("code", "pre", "script", "style", "textarea", "kbd");

	private static final List<String> TEXT_ATTRIBUTES = List.of("aria-label", "data-label", "alt");

	private final StringBuilder text = new StringBuilder();

	/** Nesting depth inside elements that aren't translated. */
	private int untouched;

	private @Nullable Phrasebook phrasebook;

	@Override
	public void setContext(ITemplateContext context) {
		super.setContext(context);
		Map<String, Object> attributes = context.getConfiguration().getExecutionAttributes();
		this.phrasebook = ((Phrasebooks) Objects.requireNonNull(attributes.get(TranslationDialect.PHRASEBOOKS)))
			.of(context.getLocale());
	}

	@Override
	public void handleText(IText text) {
		if (this.phrasebook == null) {
			super.handleText(text);
			return;
		}
		this.text.append(text.getText());
	}

	@Override
	public void handleOpenElement(IOpenElementTag tag) {
		finishText();
		if (this.untouched > 0 || isUntranslatable(tag)) {
			this.untouched++;
		}
		super.handleOpenElement(translated(tag));
	}

	@Override
	public void handleCloseElement(ICloseElementTag tag) {
		finishText();
		if (this.untouched > 0) {
			this.untouched--;
		}
		super.handleCloseElement(tag);
	}

	@Override
	public void handleStandaloneElement(IStandaloneElementTag tag) {
		finishText();
		super.handleStandaloneElement(translated(tag));
	}

	@Override
	public void handleDocType(IDocType docType) {
		finishText();
		super.handleDocType(docType);
	}

	@Override
	public void handleComment(IComment comment) {
		finishText();
		super.handleComment(comment);
	}

	@Override
	public void handleTemplateEnd(ITemplateEnd templateEnd) {
		finishText();
		super.handleTemplateEnd(templateEnd);
	}

	/**
	 * A sentence can arrive in several chunks, so it is only complete at the next tag.
	 */
	private void finishText() {
		if (this.text.isEmpty()) {
			return;
		}
		String text = this.text.toString();
		this.text.setLength(0);
		super.handleText(getContext().getModelFactory().createText((this.untouched > 0) ? text : translated(text)));
	}

	private String translated(String escaped) {
		return (this.phrasebook == null) ? escaped
				: HtmlEscape.escapeHtml4Xml(this.phrasebook.translate(HtmlEscape.unescapeHtml(escaped)));
	}

	private <T extends IProcessableElementTag> T translated(T tag) {
		if (this.phrasebook == null) {
			return tag;
		}
		T result = tag;
		if (tag.getElementCompleteName().equals("html")) {
			result = getContext().getModelFactory()
				.setAttribute(result, "lang", getContext().getLocale().getLanguage());
		}
		if (this.untouched > 0 && !isUntranslatable(tag)) {
			return result;
		}
		for (String name : TEXT_ATTRIBUTES) {
			result = translated(result, name);
		}
		return describes(tag) ? translated(result, "content") : result;
	}

	private <T extends IProcessableElementTag> T translated(T tag, String attribute) {
		String value = tag.getAttributeValue(attribute);
		return (value == null) ? tag : getContext().getModelFactory().setAttribute(tag, attribute, translated(value));
	}

	/** Returns whether the tag is used in link previews. */
	private static boolean describes(IProcessableElementTag tag) {
		return "description".equals(tag.getAttributeValue("name"))
				|| startsWithOpenGraph(tag.getAttributeValue("property"));
	}

	private static boolean startsWithOpenGraph(@Nullable String property) {
		return property != null && property.startsWith("og:");
	}

	private static boolean isUntranslatable(IProcessableElementTag tag) {
		return CODE.contains(tag.getElementCompleteName()) || "no".equals(tag.getAttributeValue("translate"));
	}

}
