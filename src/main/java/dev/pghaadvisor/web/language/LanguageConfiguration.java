package dev.pghaadvisor.web.language;

import java.util.Locale;
import java.util.stream.Stream;

import dev.pghaadvisor.report.document.SharedPages;
import dev.pghaadvisor.text.Medium;
import dev.pghaadvisor.text.TextConversion;
import dev.pghaadvisor.web.server.WebProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.thymeleaf.spring6.SpringTemplateEngine;

import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.i18n.AcceptHeaderLocaleResolver;

/** Sets up page translation and the links that switch the language. */
@Configuration(proxyBeanMethods = false)
class LanguageConfiguration implements WebMvcConfigurer {

	private final WebProperties properties;

	LanguageConfiguration(WebProperties properties) {
		this.properties = properties;
	}

	@Bean
	MessageSource messageSource() {
		return Medium.PAGE.messages();
	}

	@Bean
	TextConversion textConversion(SpringTemplateEngine engine) {
		Translator translator = new Translator();
		TextConversion conversion = new TextConversion((value, page) -> translator.render(value, page.getLocale()));
		conversion.addTo(engine);
		return conversion;
	}

	@Bean
	SharedPages sharedPages(SpringTemplateEngine engine) {
		return new SharedPages(engine,
				Stream.of(Language.values()).map(Language::id).map(Locale::forLanguageTag).toList());
	}

	/** Uses the user's chosen language, falling back to the browser's language. */
	@Bean
	LocaleResolver localeResolver() {
		return new AcceptHeaderLocaleResolver() {

			@Override
			public Locale resolveLocale(HttpServletRequest request) {
				return Locale.forLanguageTag(Language.of(request).id());
			}

		};
	}

	@Override
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(new LinksToOtherLanguages(this.properties));
	}

	private record LinksToOtherLanguages(WebProperties properties) implements HandlerInterceptor {

		@Override
		public void postHandle(HttpServletRequest request, HttpServletResponse response, Object handler,
				@Nullable ModelAndView page) {
			String view = (page != null) ? page.getViewName() : null;
			if (page == null || view == null || view.startsWith("redirect:")) {
				return;
			}
			Language language = Language.of(request);
			response.addHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT_LANGUAGE + ", " + HttpHeaders.COOKIE);
			page.addObject("translated", language != Language.ENGLISH);
			page.addObject("languages",
					LanguageController.links(request, language, page.getModel().containsKey("resendTo")));
			Language.chosenNow(request)
				.ifPresent((chosen) -> response.addHeader(HttpHeaders.SET_COOKIE,
						this.properties.cookie(Language.COOKIE, chosen.id(), "/")));
		}

	}

}
