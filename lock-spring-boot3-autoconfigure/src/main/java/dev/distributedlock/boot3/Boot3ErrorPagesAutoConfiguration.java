package dev.distributedlock.boot3;

import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.web.ErrorPages;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.web.servlet.error.ErrorViewResolver;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.ModelAndView;

/**
 * {@link AutoConfiguration Auto-configuration} that shows the application's error pages
 * for lock exceptions on Spring Boot 3.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(ModelAndView.class)
public final class Boot3ErrorPagesAutoConfiguration {

	@Bean("dev.distributedlock.errorPages")
	ErrorPages distributedLockErrorPages(ObjectProvider<ErrorViewResolver> resolvers) {
		return (request, status, model) -> resolvers.orderedStream()
			.flatMap((resolver) -> Stream.ofNullable(resolver.resolveErrorView(request, status, model)));
	}

}
