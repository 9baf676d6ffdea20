package dev.pghaadvisor.web.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.web.server.WebProperties;
import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.OpenAPIDefinition;
import io.swagger.v3.oas.annotations.info.Info;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the OpenAPI description. A test generates the file from these classes, so the
 * generator is not a runtime dependency. The inventory's fields are added at startup.
 */
@Hidden
@RestController
@OpenAPIDefinition(info = @Info(title = "PG HA Advisor", version = "1"))
class ApiDescription {

	static final String FILE = "openapi.json";

	/** A shape whose example inventory includes load balancer and site fields. */
	private static final Shape EXAMPLE = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.EXTERNAL_LB,
			Platform.DEBIAN_13, Placement.THREE_SITES);

	private final ObjectNode description;

	private final WebProperties properties;

	ApiDescription(WebProperties properties) throws IOException {
		JsonMapper mapper = JsonMapper.shared();
		try (InputStream file = new ClassPathResource(FILE).getInputStream()) {
			ObjectNode all = (ObjectNode) mapper.readTree(file);
			ObjectNode schemas = (ObjectNode) all.at("/components/schemas");
			Map<String, Object> example = new HashMap<>(Inventory.example(EXAMPLE).toMap());
			Map<?, ?> host = (Map<?, ?>) ((List<?>) Objects.requireNonNull(example.remove("hosts"))).get(0);
			describe(schemas.withObject("/Inventory/properties"), InventoryFields.ofCluster(), example);
			describe(schemas.withObject("/Host/properties"), InventoryFields.ofHost(), host);
			schemas.withObject("/Host/properties")
				.putPOJO(StatedRoles.FIELD, Map.of("type", "array", "items",
						Map.of("type", "string", "enum", Arrays.stream(Role.values()).map(Role::id).toList()),
						"description",
						"Chooses the layout: 2 to 16 hosts with postgresql, and 3, 5 or 7 with etcd. With haproxy on two or more, the design is full. keepalived and pgbouncer follow from the design.",
						"example", List.of("postgresql", "etcd")));
			this.description = all;
		}
		this.properties = properties;
	}

	private ObjectNode withServer() {
		ObjectNode all = this.description.deepCopy();
		all.putArray("servers").addPOJO(Map.of("url", this.properties.link("")));
		return all;
	}

	private static void describe(ObjectNode properties, List<InventoryField<?>> fields, Map<?, ?> example) {
		fields.forEach((field) -> properties.putPOJO(field.id(), field.schema(example.get(field.id()))));
	}

	private static String yaml(Map<?, ?> all) {
		DumperOptions options = new DumperOptions();
		options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
		return new Yaml(options).dump(all);
	}

	@GetMapping(path = "/v3/api-docs.yaml", produces = "application/vnd.oai.openapi")
	byte[] descriptionAsYaml() {
		return yaml(JsonMapper.shared().convertValue(withServer(), Map.class)).getBytes(StandardCharsets.UTF_8);
	}

	@GetMapping(path = "/v3/api-docs", produces = MediaType.APPLICATION_JSON_VALUE)
	byte[] description() {
		return JsonMapper.shared().writeValueAsBytes(withServer());
	}

}
