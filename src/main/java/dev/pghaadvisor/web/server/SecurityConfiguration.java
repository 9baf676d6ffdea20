package dev.pghaadvisor.web.server;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.header.writers.CrossOriginOpenerPolicyHeaderWriter.CrossOriginOpenerPolicy;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;

/** Sets security headers and CSRF tokens. There is no login and no session. */
@Configuration(proxyBeanMethods = false)
class SecurityConfiguration {

	/** Drops the unused filter metrics. */
	@Bean
	SecurityObservationSettings unobservedFilters() {
		return SecurityObservationSettings.noObservations();
	}

	@Bean
	SecurityFilterChain headersAndForms(HttpSecurity http, WebProperties properties, Environment environment)
			throws Exception {
		// Unlike other filters, this chain also guards a separate port for the metrics.
		if (environment.getProperty(LoopbackNames.ONLY, Boolean.class, false)) {
			http.addFilterBefore(new LoopbackNames(), CsrfFilter.class);
		}
		CookieCsrfTokenRepository tokens = new CookieCsrfTokenRepository();
		// With SameSite=Strict, following an external link would replace the token and
		// break forms in other tabs.
		tokens.setCookieCustomizer((cookie) -> cookie.sameSite("Lax").path("/").secure(properties.secure()));
		return http.authorizeHttpRequests((requests) -> requests.anyRequest().permitAll())
			.sessionManagement((session) -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
			// The API accepts only application/json, which no cross-site form can send.
			// A review changes nothing.
			.csrf((csrf) -> csrf.csrfTokenRepository(tokens).ignoringRequestMatchers("/api/**", "/review"))
			.formLogin(AbstractHttpConfigurer::disable)
			.httpBasic(AbstractHttpConfigurer::disable)
			.logout(AbstractHttpConfigurer::disable)
			.requestCache(AbstractHttpConfigurer::disable)
			.anonymous(AbstractHttpConfigurer::disable)
			.headers(
					(headers) -> headers.contentSecurityPolicy((policy) -> policy.policyDirectives(ContentPolicy.USUAL))
						.referrerPolicy((policy) -> policy.policy(ReferrerPolicy.NO_REFERRER))
						.permissionsPolicyHeader((policy) -> policy.policy("camera=(), geolocation=(), microphone=()"))
						.crossOriginOpenerPolicy((policy) -> policy.policy(CrossOriginOpenerPolicy.SAME_ORIGIN)))
			.build();
	}

}
