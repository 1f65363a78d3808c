import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.springframework.aop.support.AopUtils;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** An application that prints the name and the class of each of its beans, except those of the library, and its pages. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class Beans {

	public static void main(String[] arguments) throws Exception {
		try (var context = SpringApplication.run(Beans.class, arguments)) {
			var beans = context.getBeanFactory();
			Set<String> names = new TreeSet<>(Set.of(beans.getBeanDefinitionNames()));
			names.addAll(Set.of(beans.getSingletonNames()));
			for (String name : names) {
				String type = type(beans.getBean(name));
				// Configuration classes have their own names, and matter only by their beans.
				if (!name.contains("dev.distributedlock.") && !name.equals(type)) {
					System.out.println("BEAN " + name.replace(' ', '_') + " " + type);
				}
			}
			if (beans.containsBean("vets")) {
				for (String path : List.of("vets", "vets", "missing")) {
					System.out.println("BEAN page:/" + path + " " + page(context, path));
				}
			}
		}
	}

	private static String page(ApplicationContext context, String path) throws Exception {
		URI uri = URI.create("http://localhost:" + context.getEnvironment().getProperty("local.server.port") + "/" + path);
		HttpRequest request = HttpRequest.newBuilder(uri).header("Accept", "text/html").build();
		HttpResponse<String> page = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
		String withoutTime = page.body().replaceFirst("<div id='created'>.*?</div>", "");
		return page.statusCode() + withoutTime.replaceAll("\\s+", "_");
	}

	private static String type(Object bean) {
		// The names of classes that are made at run time end with numbers.
		String type = AopUtils.getTargetClass(bean).getName().replaceFirst("(\\$\\$|\\$Proxy).*", "");
		return AopUtils.isAopProxy(bean) ? type + "(proxy)" : type;
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
	@EnableCaching
	static class Caching {

	}

	/** Caffeine creates the cache on its first use, a provider of JCache does not. */
	@Component("clinic")
	@ConditionalOnClass(name = "org.thymeleaf.TemplateEngine")
	static class Clinic {

		private int calls;

		@Cacheable("vets")
		public int vets() {
			return ++this.calls;
		}

	}

	@Controller("vets")
	@ConditionalOnClass(name = "org.thymeleaf.TemplateEngine")
	static class Vets {

		private final Clinic clinic;

		Vets(Clinic clinic) {
			this.clinic = clinic;
		}

		/** The second page shows the same number, as it comes from the cache. */
		@GetMapping("/vets")
		String vets(Model model) {
			model.addAttribute("calls", this.clinic.vets());
			return "vets";
		}

	}

}
